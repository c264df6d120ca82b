package io.genericark.core.protection;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.forecast.LossForecast;
import io.genericark.core.health.StandbyProblems;
import io.genericark.core.protection.Protection.NotProtected;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.rules.releases.FencedNodes;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Fencing;
import io.genericark.core.state.FencingCheck;
import io.genericark.core.state.FencingMode;
import io.genericark.core.state.LinkProblems;
import io.genericark.core.state.NodeRole;
import io.genericark.core.state.StoreProblems;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares what a {@link LossForecast} takes for granted with what the nodes have reported: that the others reach each other and the store,
 * that they can shut the lost node down, that a node has the kits that it has not listed yet, and that its files are the same.
 */
final class Assumptions {
    private Assumptions() {}

    /** Why the standby would have no quorum without the owner; empty if it would. */
    static Optional<NotProtected> noQuorum(ClusterState state, NodeId owner, NodeId standby) {
        var survivors = LossForecast.survivors(state, owner);
        var reached = survivors.stream()
                .filter(node -> !areParted(state, node, standby)
                        && NodeFindings.stall(state, node).isEmpty())
                .count();
        var hasStore = state.store() != null;
        var unusable = StoreProblems.of(state.node(standby)).filter(_ -> hasStore);
        if (reached + (hasStore && unusable.isEmpty() ? 1 : 0) >= state.majority()) {
            return Optional.empty();
        }
        if (unusable.isPresent() && reached + 1 >= state.majority()) {
            var next = unusable.get().next();
            return noQuorum(owner, unusable.get().why(), NodeFindings.on(standby, next, Advice.inWords(next)));
        }
        for (var node : state.nodes().keySet()) {
            if (!node.equals(owner) && !survivors.contains(node)) {
                return noQuorum(owner, Message.of("{} does not take part", node), NodeFindings.bringBack(node));
            }
        }
        for (var node : survivors) {
            var stall = NodeFindings.stall(state, node);
            if (stall.isPresent()) {
                return noQuorum(owner, stall.get().title(), NodeFindings.advice(stall.get(), node));
            }
            if (areParted(state, node, standby)) {
                return noQuorum(
                        owner,
                        Message.of("{} and {} do not reach each other", standby, node),
                        Advice.inWords(LinkProblems.repair(standby, node)));
            }
        }
        return noQuorum(
                owner,
                Message.of("of two voters, neither has quorum without the other"),
                StandbyProblems.addThirdVoter());
    }

    private static Optional<NotProtected> noQuorum(NodeId owner, Message why, Advice advice) {
        return Optional.of(new NotProtected(
                Reason.NO_QUORUM, Message.of("there would be no quorum without {}: {}", owner, why), advice));
    }

    private static boolean areParted(ClusterState state, NodeId one, NodeId other) {
        return LinkProblems.areParted(state.node(one), state.node(other));
    }

    /** Why no node could confirm that the owner is off, if a takeover waits for that. */
    static Optional<NotProtected> failingFence(ClusterState state, NodeId owner) {
        var fencing = awaitedFencing(state);
        if (fencing == null) {
            return Optional.empty();
        }
        if (FencedNodes.hasWrongTarget(state, owner)) {
            return Optional.of(unconfirmed(
                    owner, FencingCheck.wrongTarget(owner), Advice.of(Remedies.decide("ark cluster set fencing"))));
        }
        var failures = fencers(state, owner)
                .map(node -> failure(fencing.check(node), owner)
                        .map(found -> unconfirmed(owner, found.statement(), NodeFindings.advice(found, node.id()))))
                .toList();
        return failures.isEmpty() || failures.contains(Optional.<NotProtected>empty())
                ? Optional.empty()
                : failures.getFirst();
    }

    private static NotProtected unconfirmed(NodeId owner, Message why, Advice advice) {
        return new NotProtected(
                Reason.FENCING, Message.of("it would wait until {} is confirmed off, but {}", owner, why), advice);
    }

    private static Optional<Diagnostic> failure(@Nullable FencingCheck check, NodeId target) {
        return Stream.ofNullable(check)
                .flatMap(found -> found.problems().stream())
                .filter(problem -> problem.severity() == Severity.ERROR && FencingCheck.isAbout(problem, target))
                .findFirst();
    }

    private static @Nullable Fencing awaitedFencing(ClusterState state) {
        var fencing = state.fencing();
        return fencing != null && fencing.settings().mode() == FencingMode.BEFORE ? fencing : null;
    }

    private static Stream<ClusterNode> fencers(ClusterState state, NodeId owner) {
        return LossForecast.survivors(state, owner).stream()
                .map(state::node)
                .filter(node -> node.role() == NodeRole.VOTER);
    }

    /**
     * Only the operator knows whether a standby with other files or another kit runs the same service. The kits that an upgrade of ark has
     * changed do.
     */
    static Optional<Protection> difference(ClusterState state, Hierarchy hierarchy, NodeId standby) {
        var kits = KitCompatibility.of(state, hierarchy, standby);
        if (kits.fit() == KitCompatibility.Fit.DIFFERS && kits.upgrade().isEmpty()) {
            return Optional.of(new Protection.Unknown(
                    Message.of("{}: {}", standby, kits.problem()), Advice.inWords(kits.remedy())));
        }
        return NodeFindings.reported(state, hierarchy, standby, MessageId.FILES_DIFFER)
                .findFirst()
                .map(problem ->
                        new Protection.Unknown(problem.on(standby).statement(), Advice.inWords(problem.advice())));
    }

    /** The report that is still missing. A node makes these reports within seconds of its start, or of new settings. */
    static Optional<Protection> unreported(ClusterState state, NodeId owner, NodeId standby) {
        var show = Advice.of(Remedies.inspect("ark node show {}", standby));
        if (state.kits().onNodes().containsKey(owner)
                && state.kits().reported(standby, state.node(standby).incarnation()) == null) {
            return Optional.of(new Protection.Unknown(Message.of("{} has not reported its kits yet", standby), show));
        }
        var fencing = awaitedFencing(state);
        return fencing != null && fencers(state, owner).allMatch(node -> fencing.check(node) == null)
                ? Optional.of(new Protection.Unknown(
                        Message.of("no node has checked yet whether it can shut {} down", owner), show))
                : Optional.empty();
    }
}
