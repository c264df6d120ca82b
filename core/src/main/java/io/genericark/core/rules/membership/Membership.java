package io.genericark.core.rules.membership;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.fencing.Fences;
import io.genericark.core.rules.releases.FencedNodes;
import io.genericark.core.rules.releases.PendingReleases;
import io.genericark.core.rules.releases.UnreleasedResources;
import io.genericark.core.rules.services.PreflightCommands;
import io.genericark.core.rules.services.UnprotectedServices;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.QuorumEnd;
import io.genericark.core.state.SignOfLife;
import io.genericark.core.state.Suspicion;
import java.util.List;
import java.util.TreeMap;

/**
 * Decides which nodes are members and which are lost. The transitions of a node are in {@link MembershipState}.
 *
 * <p>A node is lost when a majority of the voters suspects its incarnation, when its last will has arrived, or when an operator confirms
 * that it is off while no other node hears it. A voter suspects only after its promise has run out, and any majority that could renew the
 * lease shares a voter with the one that suspects. So a lost node no longer acts, and its hierarchies can be placed in the same step.
 *
 * <p>An incarnation that is lost never comes back. Suspicions name the incarnations of both nodes and are numbered. Otherwise a delayed
 * suspicion could count after its author has acknowledged the node again, and make a node lost that still holds a lease.
 */
public final class Membership {
    /** The version of the voters of a cluster in which no voter has changed. */
    static final long FORMED = 1;

    private Membership() {}

    public static void form(ClusterTransaction tx, Command.Form form) {
        if (tx.before.isFormed()) {
            throw RejectedException.stale("the cluster {} is formed already", tx.before.cluster());
        }
        tx.cluster = form.cluster();
        tx.timing = form.timing();
        tx.epoch = form.epoch();
        tx.votersVersion = FORMED;
        tx.formatLevel = form.formatLevel();
        form.members().forEach((id, role) -> tx.node(ClusterNode.configured(id, role)));
        tx.info(form.cluster(), MessageId.CLUSTER_FORMED, form.members().keySet());
    }

    public static void join(ClusterTransaction tx, Command.Join join) {
        var node = Preconditions.knownNode(tx, join.node());
        if (join.incarnation() <= node.incarnation()) {
            throw RejectedException.stale(
                    "incarnation {} of {} is not newer than the last one known, {}",
                    join.incarnation(),
                    join.node(),
                    node.incarnation());
        }
        Fences.requireNoAttempt(tx, join.node());
        var joined =
                Message.of(node.presence().mayAct() ? MessageId.NODE_REJOINED : MessageId.NODE_JOINED, join.node());
        tx.node(node.joined(join.incarnation(), joined, tx.atMillis));
        // A later change of the voters must not revive an announcement that is over.
        if (QuorumEnd.announcedBy(tx.state()).isEmpty()) {
            tx.nodes.replaceAll((_, each) -> each.endsQuorum() ? each.withEndsQuorum(false) : each);
        }
        UnreleasedResources.joined(tx, join);
        tx.votersConfirmed.remove(join.node());
        tx.nodes.replaceAll((id, n) -> n.withoutSuspicionsOf(join.node()));
        PendingReleases.released(tx, join.node());
        tx.forgetStatuses(join.node());
        PreflightCommands.forget(tx, join.node());
        tx.placements =
                tx.placements.mapped(p -> p.failedOn().containsKey(join.node()) ? clearedByJoin(p, join.node()) : p);
        tx.addEvent(
                Severity.INFO,
                join.node(),
                join.left().isEmpty()
                        ? joined
                        : Message.of("{}; it starts nothing until it has released what is left", joined));
    }

    private static Placement clearedByJoin(Placement placement, NodeId node) {
        var cleared = placement.cleared(node);
        return placement.phase() == Phase.OUT
                ? cleared.withCause(Message.of("{} joined and is retried", node))
                : cleared;
    }

    public static void beginLeave(ClusterTransaction tx, Command.BeginLeave leave) {
        var node = Preconditions.currentNode(tx, leave.node(), leave.incarnation());
        var why = Message.of(MessageId.NODE_STOPPING, leave.node());
        tx.node(node.with(MembershipState.LEAVING, why, tx.atMillis));
        tx.addEvent(Severity.INFO, leave.node(), why);
    }

    public static void leave(ClusterTransaction tx, Command.Leave leave) {
        var node = Preconditions.currentNode(tx, leave.node(), leave.incarnation());
        if (QuorumEnd.holdsBack(tx.before, leave.node())) {
            throw RejectedException.stale("the services of the other nodes are still stopping");
        }
        var isOwner = tx.placements.values().stream().anyMatch(p -> p.isOwnedBy(leave.node(), leave.incarnation()));
        if (tx.keeps(Safeguard.SERVICES_STOP_BEFORE_QUORUM_ENDS) && QuorumEnd.isToBeAnnounced(tx.before, node)) {
            node = node.withEndsQuorum(true);
            tx.node(node);
            if (isOwner || QuorumEnd.holdsBack(tx.state(), leave.node())) {
                tx.warning(leave.node(), MessageId.NODE_ENDS_QUORUM, leave.node());
                return;
            }
        }
        if (isOwner) {
            throw RejectedException.because("{} still owns a hierarchy", leave.node());
        }
        Fences.requireIdle(tx, leave.node(), leave.incarnation());
        var why = Message.of(MessageId.NODE_STOPPED_CLEANLY, leave.node());
        tx.node(node.with(MembershipState.LEFT, why, tx.atMillis).withProblems(List.of()));
        tx.forgetStatuses(leave.node());
        PreflightCommands.forget(tx, leave.node());
        tx.addEvent(Severity.INFO, leave.node(), why);
    }

    public static void suspect(ClusterTransaction tx, Command.Suspect s) {
        recordSuspicion(
                tx,
                s.author(),
                s.target(),
                s.targetIncarnation(),
                new Suspicion(
                        s.authorIncarnation(),
                        s.number(),
                        Suspicion.Verdict.SUSPECTED,
                        s.silence().before(tx.atMillis)));
        tx.addEvent(
                Severity.WARNING,
                s.target(),
                Message.of(MessageId.NODE_SUSPECTED, s.target(), s.author(), tx.timing.promiseNanos() / 1_000_000));
    }

    public static void clear(ClusterTransaction tx, Command.ClearSuspicion c) {
        recordSuspicion(
                tx,
                c.author(),
                c.target(),
                c.targetIncarnation(),
                new Suspicion(c.authorIncarnation(), c.number(), Suspicion.Verdict.CLEARED, SignOfLife.UNREPORTED));
        tx.info(c.target(), MessageId.NODE_HEARD_AGAIN, c.author(), c.target());
    }

    private static void recordSuspicion(
            ClusterTransaction tx, NodeId author, NodeId target, long targetIncarnation, Suspicion suspicion) {
        if (tx.keeps(Safeguard.SUSPICION_NAMES_AUTHOR)) {
            Preconditions.currentNode(tx, author, suspicion.authorIncarnation());
        }
        var node = tx.keeps(Safeguard.SUSPICION_NAMES_TARGET)
                ? Preconditions.currentNode(tx, target, targetIncarnation)
                : Preconditions.knownNode(tx, target);
        var last = node.suspicions().get(author);
        if (last != null && last.number() >= suspicion.number() && tx.keeps(Safeguard.SUSPICIONS_ARE_NUMBERED)) {
            throw RejectedException.stale("{} has reported something newer about {}", author, target);
        }
        tx.node(node.with(author, suspicion));
    }

    /**
     * Applies a last will: the node is lost at once, without a wait for promises or declared releases. Fencing applies as after every loss.
     */
    public static void died(ClusterTransaction tx, Command.ReportDeath c) {
        var node = Preconditions.knownNode(tx, c.node());
        var isOfThisOne = node.incarnation() == c.incarnation() || !tx.keeps(Safeguard.WILL_NAMES_INCARNATION);
        if (!isOfThisOne || !needsWill(tx.before, node)) {
            throw RejectedException.stale("incarnation {} of {} is over", c.incarnation(), c.node());
        }
        tx.released.add(c.node());
        if (node.presence().mayAct()) {
            lose(tx, node, Message.of(MessageId.LAST_WILL));
        } else {
            tx.info(c.node(), MessageId.GUARD_RELEASED_ALL, c.node());
        }
        PendingReleases.released(tx, c.node());
    }

    /** True when the last will of this node would end a wait: it counts as a member, or a hierarchy waits for its releases. */
    public static boolean needsWill(ClusterState state, ClusterNode node) {
        return node.presence().mayAct() || PendingReleases.isAwaited(state.placements(), node.id());
    }

    public static void confirmLost(ClusterTransaction tx, Command.ConfirmLost c) {
        var known = Preconditions.knownNode(tx, c.node());
        if (!known.presence().mayAct()
                && known.incarnation() == c.incarnation()
                && UnprotectedServices.maybeConfirmOff(tx, c)) {
            tx.node(known.withLeftovers(new TreeMap<>()));
            PendingReleases.released(tx, c.node());
            return;
        }
        if (known.presence() == MembershipState.LOST
                && known.incarnation() == c.incarnation()
                && (!known.leftovers().isEmpty()
                        || PendingReleases.isAwaited(tx.placements, c.node())
                        || Fences.isNeeded(tx, c.node()))) {
            FencedNodes.markOff(tx, c.node());
            tx.warning(c.node(), MessageId.CONFIRMED_OFF_ENDS_WAIT, c.by(), c.node());
            return;
        }
        requireThere(known, c.incarnation());
        var node = Preconditions.currentNode(tx, c.node(), c.incarnation());
        if (tx.keeps(Safeguard.CONFIRM_ONLY_UNHEARD)) {
            requireUnheard(tx, node);
            requireVote(tx, node);
        }
        tx.surelyOff.add(c.node());
        UnprotectedServices.maybeConfirmOff(tx, c);
        tx.node(node.withLeftovers(new TreeMap<>()));
        lose(tx, tx.node(c.node()), Message.of("{} confirmed that it does not run", c.by()));
    }

    /** Rejects the confirmation of a loss unless that incarnation still counts as running. */
    private static void requireThere(ClusterNode node, long incarnation) {
        var id = node.id();
        switch (node.presence()) {
            case ABSENT -> throw RejectedException.stale("{} has never joined, so it has no resources", id);
            case LEFT -> throw RejectedException.stale("{} was stopped cleanly, so it has no resources", id);
            case LOST ->
                throw RejectedException.stale("{} already counts as lost; there is nothing left to confirm", id);
            case JOINED, LEAVING -> {
                if (node.incarnation() != incarnation) {
                    throw RejectedException.stale("{} has been started again since. Next: ark node show {}", id, id);
                }
            }
        }
    }

    /**
     * Rejects the confirmation of a loss unless another node has the vote of the store. Without the vote of the store nobody may stay
     * alone: the node that was declared lost could take the vote and act. It could also act by a store that was removed, until it has heard
     * of that.
     */
    private static void requireVote(ClusterTransaction tx, ClusterNode node) {
        var store = tx.store;
        if (store == null
                && tx.nodes.size() == 2
                && tx.votersVersion > FORMED
                && tx.keeps(Safeguard.CONFIRM_AFTER_STORE_IS_GONE)) {
            VoterChanges.requireConfirmed(tx);
        }
        if (store != null && (store.holder() == null || store.isHeldBy(node.id()))) {
            throw RejectedException.because(
                    "{} may still run: no other node has the vote of the store. When {} is off, the other node takes the"
                            + " vote and takes over without a command. Next: ark status",
                    node.id(),
                    node.id());
        }
    }

    /**
     * Rejects the confirmation of a loss unless every other active node suspects that node. When a node has died, all others suspect it
     * once their promises are over, so a correct confirmation only has to wait. A wrong one, which would make two nodes act, is refused
     * because another node hears it.
     */
    private static void requireUnheard(ClusterTransaction tx, ClusterNode node) {
        var missing = node.suspectedBy();
        var hearing = tx.nodes.values().stream()
                .filter(n -> n.presence().mayAct() && !n.id().equals(node.id()))
                .map(ClusterNode::id)
                .filter(id -> !missing.contains(id))
                .toList();
        var evidence = hearing.isEmpty()
                ? Message.of("no other node misses it")
                : Message.of("recently heard by {}", join(hearing));
        if (!hearing.isEmpty() || missing.isEmpty()) {
            throw RejectedException.because(
                    "{} may still run: {}. When a node is off, the others notice within {} ms and take over without a"
                            + " command. Next: ark node show {}",
                    node.id(),
                    evidence,
                    tx.timing.promiseNanos() / 1_000_000,
                    node.id());
        }
    }

    /** A majority of standing suspicions makes a node lost; its hierarchies are placed on other nodes in the same step. */
    public static void countSuspicions(ClusterTransaction tx) {
        var majority = tx.keeps(Safeguard.LOSS_BY_MAJORITY) ? tx.majority() : 1;
        for (var id : List.copyOf(tx.nodes.keySet())) {
            var node = tx.node(id);
            var by = node.suspectedBy().stream().filter(tx.nodes::containsKey).toList();
            if (!node.presence().mayAct()) {
                continue;
            }
            if (by.size() >= majority) {
                lose(tx, node, Message.of("suspected by {}, a majority of {} voters", join(by), tx.nodes.size()));
            } else if (StoreCommands.sharesSuspicion(tx, by) && by.size() + 1 >= majority) {
                lose(tx, node, Message.of("suspected by {}, with the vote of the store", join(by)));
            }
        }
    }

    private static void lose(ClusterTransaction tx, ClusterNode node, Message why) {
        tx.node(node.with(MembershipState.LOST, why, tx.atMillis).withProblems(List.of()));
        tx.forgetStatuses(node.id());
        tx.votersConfirmed.remove(node.id());
        tx.nodes.replaceAll((id, n) -> n.withoutSuspicionsOf(node.id()));
        tx.addEvent(Severity.ERROR, node.id(), Message.of(MessageId.NODE_LOST, node.id(), why));
    }

    /**
     * Records the problems of a node. The report is accepted from one that is lost or has not joined, too: its problems may be what keeps
     * it from joining.
     */
    public static void report(ClusterTransaction tx, Command.ReportNode c) {
        var node = Preconditions.knownNode(tx, c.node());
        if (node.incarnation() != c.incarnation()) {
            throw RejectedException.stale("incarnation {} of {} is over", c.incarnation(), c.node());
        }
        if (node.problems().equals(c.problems())
                && node.strays().equals(c.strays())
                && node.localChecks().equals(c.localChecks())) {
            throw RejectedException.stale("{} has reported that already", c.node());
        }
        tx.node(node.with()
                .problems(c.problems())
                .strays(c.strays())
                .localChecks(c.localChecks())
                .build());
        for (var problem : withoutNotes(tx, c.problems())) {
            if (node.problems().stream().noneMatch(problem::isAbout)) {
                var severity = problem.severity() == Severity.ERROR ? Severity.ERROR : Severity.WARNING;
                tx.addEvent(severity, c.node(), Message.of(MessageId.NODE_PROBLEM, c.node(), problem.message()));
            }
        }
        for (var problem : withoutNotes(tx, node.problems())) {
            if (c.problems().stream().noneMatch(problem::isAbout)) {
                tx.info(c.node(), MessageId.NODE_PROBLEM_SOLVED, c.node(), problem.title());
            }
        }
    }

    /** The problems that get an event: all but the notes. */
    private static List<Diagnostic> withoutNotes(ClusterTransaction tx, List<Diagnostic> reported) {
        return reported.stream()
                .filter(each -> each.severity() != Severity.INFO || !tx.has(Feature.NODE_NOTES))
                .toList();
    }

    private static String join(Iterable<NodeId> ids) {
        var text = new StringBuilder();
        ids.forEach(id -> text.append(text.isEmpty() ? "" : " ").append(id));
        return text.toString();
    }
}
