package io.genericark.core.machine;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.drill.Drill;
import io.genericark.core.drill.DrillCase;
import io.genericark.core.drill.DrillPlan;
import io.genericark.core.drill.DrillRun;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.ColocationConstraints;
import io.genericark.core.rules.candidates.CopyObstacles;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks whether the replicated state allows a drill or its next step, and finds the hierarchies that a drill may interrupt. The shell asks
 * before it shows the plan, and the cluster before each fault, so that no fault is injected that the cluster would not survive.
 */
public final class DrillChecks {
    private DrillChecks() {}

    /** Why no fault of this plan may be injected now; empty when it may. */
    public static Optional<Message> obstacle(ClusterState state, DrillPlan plan) {
        var tag = plan.tag();
        var resource = state.resources().get(tag);
        var placement = state.placementOf(tag);
        var home = placement.owner();
        if (resource == null || !resource.wanted() || home == null || !isServed(state, tag)) {
            return Optional.of(Message.of("{} is not in service. Next: ark why {}", tag, tag));
        }
        var hierarchy = Hierarchies.of(state, tag);
        if (!placement.failedOn().isEmpty()) {
            return Optional.of(Message.of(
                    MessageId.RESOURCE_AWAITS_CLEAR,
                    tag,
                    Message.words(placement.failedOn().keySet()),
                    tag));
        }
        if (Maintenance.includes(state, hierarchy, home)) {
            return Optional.of(Message.of("{} or its node is in maintenance", tag));
        }
        var observer = plan.from();
        if (observer != null && (observer.equals(home) || !state.nodes().containsKey(observer))) {
            return Optional.of(Message.of("--probe-from must name a node of the cluster other than {}", home));
        }
        return unsettledNode(state)
                .or(() -> outdatedCopy(state, hierarchy))
                .or(() -> plan.cases().stream()
                        .flatMap(each -> obstacle(state, plan, each, home).stream())
                        .findFirst());
    }

    private static Optional<Message> obstacle(ClusterState state, DrillPlan plan, DrillCase kind, NodeId home) {
        var hierarchy = Hierarchies.of(state, plan.tag());
        return switch (kind) {
            case SWITCHOVER -> noTarget(state, plan, home);
            case FAILED_CHECK, KILL_SERVICE -> noStandby(state, hierarchy);
            case KILL_NODE, CUT_HEARTBEATS -> unbearableLoss(state, kind, home);
            case CUT_STORE ->
                state.store() == null
                        ? Optional.of(Message.of("{} needs a cluster with a store", kind.word()))
                        : Optional.empty();
            case RETURN -> Optional.empty();
        };
    }

    private static Optional<Message> noTarget(ClusterState state, DrillPlan plan, NodeId home) {
        var hierarchy = Hierarchies.of(state, plan.tag());
        var to = plan.to();
        if (to == null) {
            return noStandby(state, hierarchy).map(why -> Message.of("{}; or name a node with --to", why));
        }
        return to.equals(home)
                ? Optional.of(Message.of("{} is on {} already", plan.tag(), to))
                : Optional.ofNullable(Candidates.obstacleOnRequest(state, hierarchy, to))
                        .map(why -> Message.of("{} cannot take it: {}", to, why));
    }

    private static Optional<Message> noStandby(ClusterState state, Hierarchy hierarchy) {
        var name = hierarchy.name();
        var owner = state.placementOf(name).owner();
        return owner != null
                        && Candidates.isAnotherLeft(state, hierarchy)
                        && !Maintenance.includes(state, hierarchy, owner)
                ? Optional.empty()
                : Optional.of(Message.of("no other node would take {} over by itself. Next: ark why {}", name, name));
    }

    /**
     * Why the cluster would not survive the loss of a node; empty if it would. Every service of the lost node has to survive. With a store,
     * either node may be the one that is lost.
     */
    private static Optional<Message> unbearableLoss(ClusterState state, DrillCase kind, NodeId home) {
        if (!state.hasSpareVoter()) {
            return Optional.of(Message.of("without {}, the other nodes would have no quorum", home));
        }
        if (state.fencing() != null) {
            return Optional.of(
                    Message.of("after {}, fencing could switch a machine off, and it would stay off", kind.word()));
        }
        return affected(state, kind, home).stream()
                .flatMap(each -> noStandby(state, each).or(() -> outdatedCopy(state, each)).stream())
                .findFirst();
    }

    /** The hierarchies that the loss of a node in this case may interrupt. */
    public static List<Hierarchy> affected(ClusterState state, DrillCase kind, NodeId home) {
        return Hierarchies.withPlacement(
                state, placement -> placement.owner() != null && mayLose(state, kind, home, placement.owner()));
    }

    /** The hierarchies that this plan may interrupt: its own, those of a node that it may lose, and the neighbours of both. */
    public static List<Hierarchy> involved(ClusterState state, DrillPlan plan) {
        var moved = new TreeSet<>(Set.of(Hierarchies.of(state, plan.tag()).key()));
        var home = state.placementOf(plan.tag()).owner();
        if (home != null) {
            plan.cases().forEach(kind -> affected(state, kind, home).forEach(each -> moved.add(each.key())));
        }
        return Hierarchies.withPlacement(state, placement -> placement.phase() == Phase.PLACED).stream()
                .filter(each -> !Collections.disjoint(ColocationConstraints.movers(state, each), moved))
                .toList();
    }

    /** Names a hierarchy that the drill may interrupt by now, although its plan has not said so. */
    static Optional<Message> unnamed(ClusterState state, Drill drill) {
        return involved(state, drill.plan()).stream()
                .filter(each -> !drill.services().isEmpty()
                        && !each.members().contains(drill.plan().tag())
                        && Collections.disjoint(each.members(), drill.services()))
                .findFirst()
                .map(each -> Message.of("it may interrupt {} by now, which its plan did not name", each.name()));
    }

    /** The nodes of the hierarchies that the drill will give back. */
    static SortedMap<Tag, NodeId> homes(ClusterState state, DrillPlan plan) {
        var hierarchies = state.has(Feature.DRILLS_GIVE_BACK)
                ? involved(state, plan).stream().map(Hierarchy::key)
                : state.placements().keySet().stream().filter(key -> isServed(state, key));
        var homes = new TreeMap<Tag, NodeId>();
        hierarchies.forEach(key ->
                homes.put(key, Objects.requireNonNull(state.placementOf(key).owner())));
        return homes;
    }

    static boolean mayLose(ClusterState state, DrillCase kind, NodeId home, NodeId node) {
        return kind.losesNode() && (node.equals(home) || (kind == DrillCase.CUT_HEARTBEATS && state.store() != null));
    }

    private static Optional<Message> outdatedCopy(ClusterState state, Hierarchy hierarchy) {
        return state.nodes().keySet().stream()
                .filter(node -> hierarchy.isExtendedTo(node, state.resources()))
                .flatMap(node -> Stream.ofNullable(CopyObstacles.of(state, hierarchy, node))
                        .map(why -> Message.of(MessageId.COPY_CANNOT_TAKE_OVER, node, why)))
                .findFirst();
    }

    private static Optional<Message> unsettledNode(ClusterState state) {
        return unsettled(state.nodes().values()).or(() -> takenVote(state));
    }

    static Optional<Message> unsettled(Collection<ClusterNode> nodes) {
        return nodes.stream()
                .filter(node -> node.presence() != MembershipState.JOINED
                        || !node.suspectedBy().isEmpty())
                .findFirst()
                .map(node -> Message.of("{} does not take part. Next: ark why {}", node.id(), node.id()));
    }

    static Optional<Message> takenVote(ClusterState state) {
        return Optional.ofNullable(state.store() == null ? null : state.store().holder())
                .map(node -> Message.of(MessageId.STORE_VOTE_TAKEN, node));
    }

    /** What the present step still waits for; empty when it can begin. */
    public static Optional<Message> awaited(ClusterState state, DrillRun run) {
        if (run.step() == DrillCase.RETURN && state.has(Feature.DRILLS_GIVE_BACK)) {
            return DrillReturn.awaited(state, run);
        }
        var obstacle = run.step() == DrillCase.RETURN
                ? unsettledNode(state).or(() -> noWayBack(state, run))
                : obstacle(state, run.plan()).or(() -> elsewhere(state, run));
        return obstacle.or(() -> unready(run, state.nodes().values()));
    }

    static Optional<Message> unready(DrillRun run, Collection<ClusterNode> nodes) {
        return nodes.stream()
                .filter(node -> !run.ready().contains(node.id()))
                .findFirst()
                .map(node -> Message.of("{} is not ready", node.id()));
    }

    /**
     * Why the return cannot begin in a cluster without {@link Feature#DRILLS_GIVE_BACK}, where it waits for every hierarchy that is not
     * away.
     */
    private static Optional<Message> noWayBack(ClusterState state, DrillRun run) {
        for (var home : run.homes().entrySet()) {
            var hierarchy = Hierarchies.of(state, home.getKey());
            var placement = state.placementOf(home.getKey());
            var isAway = placement.phase() == Phase.PLACED && !home.getValue().equals(placement.owner());
            var data = isAway ? CopyObstacles.of(state, hierarchy, home.getValue()) : null;
            if (data != null) {
                return Optional.of(Message.of(MessageId.COPY_CANNOT_TAKE_OVER, home.getValue(), data));
            }
            if (!isAway && !isServed(state, home.getKey())) {
                return Optional.of(
                        Message.of("{} is not in service. Next: ark why {}", hierarchy.name(), hierarchy.name()));
            }
        }
        return Optional.empty();
    }

    /** Names the first hierarchy that is not back. */
    static Optional<Message> elsewhere(ClusterState state, DrillRun run) {
        return DrillReturn.displaced(state, run).entrySet().stream().findFirst().map(home -> {
            var name = Hierarchies.of(state, home.getKey()).name();
            return Message.of(MessageId.NOT_BACK_AFTER_DRILL, name, home.getValue(), name, home.getValue());
        });
    }

    /** True when all hierarchies of the drill are in service, on any node. */
    public static boolean isServed(ClusterState state, DrillRun run) {
        return run.homes().keySet().stream().allMatch(tag -> isServed(state, tag));
    }

    /** Names a hierarchy that has to be in service before the present step is over. A neighbour without a node waits for the return. */
    public static Optional<Message> outage(ClusterState state, DrillRun run) {
        var excuses = state.has(Feature.DRILLS_GIVE_BACK) && run.step() != DrillCase.RETURN;
        return run.homes().entrySet().stream()
                .filter(home -> !isServed(state, home.getKey())
                        && !(excuses && isShutOut(state, Hierarchies.of(state, home.getKey()), home.getValue())))
                .findFirst()
                .map(home -> Hierarchies.of(state, home.getKey()).name())
                .map(name -> state.placementOf(name)
                        .preparing()
                        .map(move -> Message.of(MessageId.PREPARING_MOVE, name, move.to()))
                        .orElse(Message.of("{} is not in service. Next: ark why {}", name, name)));
    }

    private static boolean isShutOut(ClusterState state, Hierarchy hierarchy, NodeId home) {
        return state.placementOf(hierarchy.key()).phase() == Phase.OUT
                && ColocationConstraints.obstacle(state, hierarchy, home) != null;
    }

    public static boolean isServed(ClusterState state, Tag tag) {
        var placement = state.placementOf(tag);
        var owner = placement.owner();
        return owner != null
                && placement.phase() == Phase.PLACED
                && !isAboutToMove(state, tag)
                && Hierarchies.isInService(state, Hierarchies.of(state, tag), owner);
    }

    /** True during the first step of a drill's move. The outage is still to come, so the step of the drill is not over. */
    public static boolean isAboutToMove(ClusterState state, Tag tag) {
        return state.placementOf(tag)
                .preparing()
                .filter(move -> move.kind().isOfDrill())
                .isPresent();
    }

    /**
     * The plan with its nodes, for a state without an {@link #obstacle}. The observer is the node that is least likely to get the service,
     * because a probe there would not cross the network.
     */
    public static DrillPlan resolved(ClusterState state, DrillPlan plan) {
        var hierarchy = Hierarchies.of(state, plan.tag());
        var home = state.placementOf(plan.tag()).owner();
        var others = state.nodes().keySet().stream()
                .filter(node -> !node.equals(home))
                .sorted(Comparator.comparing((NodeId node) -> Candidates.obstacle(state, hierarchy, node) != null)
                        .thenComparing(Candidates.bestFirst(state, hierarchy)))
                .toList();
        var to = plan.cases().contains(DrillCase.SWITCHOVER)
                ? Objects.requireNonNullElse(plan.to(), others.getFirst())
                : null;
        var observer = others.reversed().stream()
                .filter(node -> !node.equals(to))
                .findFirst()
                .orElse(others.getFirst());
        return plan.on(to, Objects.requireNonNullElse(plan.from(), observer));
    }

    /** The shortest {@code rto} among the resources of the hierarchy; 0 when none has one. */
    public static long rtoMillis(ClusterState state, Tag tag) {
        return Hierarchies.of(state, tag).members().stream()
                .mapToLong(each -> state.policies().rules().failoverOf(each).rtoMillis())
                .filter(millis -> millis > 0)
                .min()
                .orElse(0);
    }
}
