package io.genericark.simulation;

import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.health.ClusterProblems;
import io.genericark.core.health.ClusterView;
import io.genericark.core.health.LocalKnowledge;
import io.genericark.core.health.Problem;
import io.genericark.core.node.NodeView;
import io.genericark.core.node.lease.StoreStatus;
import io.genericark.core.rules.membership.Recovery;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * While no node could serve, the status names a true cause first, and its advice ends the outage without the fault being healed, where that
 * is possible. The problems are the core's; the line about quorum follows the shell's {@code QuorumView}.
 */
final class TrueStatus {
    private static final long RECOVERY_NANOS = 60 * World.SECOND;

    /** What a node reports when its network or its log keeps it from serving. */
    private static final Set<MessageId> CAUSES = Set.of(
            MessageId.STATE_DISK_HANGS,
            MessageId.LOG_STALLED,
            MessageId.STORE_HOLDER_CUT_OFF,
            MessageId.STORE_HOLDER_NOT_REACHED,
            MessageId.STORE_VOTE_YIELDED);

    private final LastingRun run;
    private final World world;

    TrueStatus(LastingRun run) {
        this.run = run;
        world = run.world;
    }

    /** What the status of some node says wrongly; empty if all are true. */
    Optional<String> falsehood() {
        return run.given.layout().servers().stream()
                .filter(node -> world.machine(node).isUp())
                .flatMap(node -> falsehood(node).map(what -> "the status on " + node + " " + what).stream())
                .findFirst();
    }

    private Optional<String> falsehood(NodeId node) {
        if (!hasQuorum(node)) {
            var isCutOff = !run.oracle.hasMajority(node) && !world.hungDisks.hangs(node);
            return isCutOff && reachesEnough(node)
                    ? Optional.of("says that it reaches enough voters")
                    : Optional.empty();
        }
        var problems = problems(node);
        if (problems.isEmpty()) {
            return Optional.of("is ok");
        }
        return isCause(problems.getFirst())
                ? Optional.empty()
                : Optional.of("begins with " + problems.getFirst().what().text());
    }

    private boolean isCause(Problem problem) {
        var subject = new NodeId(problem.subject());
        if (!run.given.layout().nodes().contains(subject)) {
            return problem.kind() == Problem.Kind.OUTAGE;
        }
        if (problem.what().id() == MessageId.NODE_PROBLEM) {
            var title = problem.what().values().getLast();
            return title.is(MessageId.CUT_OFF)
                    || (title.id() == MessageId.LINK_DOWN && !run.oracle.canDecide(subject))
                    || (title.id() != null && CAUSES.contains(title.id()));
        }
        var isSick = problem.kind() == Problem.Kind.FINDING;
        return run.given.layout().servers().contains(subject)
                && (problem.kind() == Problem.Kind.LOST_NODE
                        || world.machine(subject).isOff()
                        || (isSick && !world.client.reaches(subject)));
    }

    private List<Problem> problems(NodeId node) {
        var own = world.monitors.of(node).stream()
                .flatMap(tasks -> Stream.concat(tasks.log.stalls().stream(), tasks.problems().stream()))
                .toList();
        var local = new LocalKnowledge(new TreeMap<>(Map.of(node, own)), new TreeMap<>(), LocalKnowledge.NONE.remedy());
        return ClusterProblems.of(ClusterView.withoutClock(view(node).cluster()), local);
    }

    private boolean hasQuorum(NodeId node) {
        return view(node).isCurrent()
                ? view(node).lease().runs(now(node))
                : world.log.reaches(node) && reachesEnough(node);
    }

    private boolean reachesEnough(NodeId node) {
        var view = view(node);
        var now = now(node);
        var peers = view.peers().keySet().stream()
                .filter(peer -> hears(node, peer) && !view.oneWayPeers(now).contains(peer))
                .count();
        return 1 + peers + StoreStatus.of(view, now).votes() >= view.cluster().majority();
    }

    private boolean hears(NodeId node, NodeId peer) {
        var view = view(node);
        var known = Objects.requireNonNull(view.peers().get(peer));
        var lease = view.cluster().timing().leaseNanos();
        return known.heardWithin(lease, now(node)) || known.answeredWithin(lease, now(node));
    }

    /** Does what the status of this node advises as the last resort: powers the other nodes off, and recovers the cluster there. */
    void followAdvice(NodeId node) {
        var hearsAll = view(node).peers().keySet().stream().allMatch(peer -> hears(node, peer));
        if (hasQuorum(node) || (reachesEnough(node) && hearsAll)) {
            throw violation("the status on " + node + " offers no recovery, which would end the outage");
        }
        var survivor = world.machine(node);
        var held = view(node).cluster();
        world.machines().stream().filter(machine -> machine != survivor).forEach(Machine::destroy);
        survivor.endNode("it starts again with a new log");
        world.log.replace(Recovery.of(
                held, node, Set.of(), "operator", world.log.newest().index() + 1, world.agenda.now() / 1_000_000));
        survivor.loseDisk(0);
        var isServed = world.await(RECOVERY_NANOS, () -> {
            survivor.startNode();
            return run.given.tags().stream()
                    .allMatch(tag -> world.client.server(tag).isPresent());
        });
        if (!isServed) {
            throw violation("the recovery on " + node + " does not end the outage");
        }
    }

    private NodeView view(NodeId node) {
        return Objects.requireNonNull(world.machine(node).process()).view();
    }

    private long now(NodeId node) {
        return world.machine(node).clock.read(world.agenda.now());
    }

    private Violation violation(String what) {
        return new Violation("TrueStatus", world.agenda.now(), what);
    }
}
