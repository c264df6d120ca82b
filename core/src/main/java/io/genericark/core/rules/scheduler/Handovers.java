package io.genericark.core.rules.scheduler;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.PlacementPolicies;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.ColocationConstraints;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.PausedParts;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves hierarchies off a sick node, by an ordinary switchover. A service that still works is given up only for a node that is known to be
 * better, so this is stricter than a failover.
 *
 * <pre>
 * a healthy node can take it, and nothing speaks against that   released, and placed there
 * no such node exists, or it is in maintenance                  stays
 * it has come back, because the handover failed                 goes to each incarnation of a node only once
 * an operator has put it on the sick node                       stays until another node has been restarted
 * </pre>
 *
 * <p>The health of a node is only a hint, and the service may be fine. Each incarnation of a target is tried once during a sickness.
 * Otherwise a hierarchy that fails on the healthy node would move back and forth, with an outage each time.
 */
public final class Handovers {
    private Handovers() {}

    public static void report(ClusterTransaction tx, Command.ReportHealth c) {
        var node = Preconditions.currentNode(tx, c.node(), c.incarnation());
        var before = node.health();
        if (before.version() != c.seen() || before.verdict().equals(c.verdict())) {
            throw RejectedException.stale("{} has reported that already", c.node());
        }
        tx.node(node.withHealth(before.reported(c.verdict(), tx.index)));
        var severity = switch (c.verdict().grade()) {
            case HEALTHY, RECOVERING -> Severity.INFO;
            case ANNOUNCED, SICK -> Severity.WARNING;
        };
        tx.addEvent(severity, c.node(), c.verdict().about(c.node()));
    }

    /** The nodes to which the hierarchy may be handed over now, the best one first. */
    static List<NodeId> targets(ClusterTransaction tx, Hierarchy hierarchy, ClusterNode owner) {
        if (!owner.health().sick()) {
            return List.of();
        }
        var state = tx.state();
        return tx.nodes.keySet().stream()
                .filter(id -> !id.equals(owner.id()) && objection(state, hierarchy, owner, id) == null)
                .sorted(Candidates.bestFirst(state, hierarchy))
                .toList();
    }

    /** Remembers that the hierarchy is handed over to this node. */
    static void begin(ClusterTransaction tx, Hierarchy hierarchy, ClusterNode owner, NodeId to) {
        var state = tx.state();
        var tried = owner.health().triedBy(hierarchy.key());
        tx.node(owner.withHealth(owner.health()
                .withTried(
                        hierarchy.key(), SortedMaps.with(tried, to, tx.node(to).incarnation()))));
        // automatic switchback must not move it on to a node that was skipped just now
        var declined = new TreeMap<>(tx.placement(hierarchy).declined());
        declined.remove(to);
        tx.nodes.values().stream()
                .filter(node -> !node.id().equals(owner.id()))
                .filter(node -> AutomaticSwitchback.isStillThere(tx, node.id(), node.incarnation()))
                .filter(node ->
                        doubt(state, hierarchy, node) != null || node.isCurrent(tried.getOrDefault(node.id(), -1L)))
                .forEach(node -> declined.put(node.id(), node.incarnation()));
        tx.placement(hierarchy, placement -> placement.withDeclined(declined).cleared(to));
    }

    /**
     * Records that an operator has sent the hierarchy to this node. If the node is sick, the operator knows that, and no handover undoes
     * the move.
     */
    public static void chosen(ClusterTransaction tx, Hierarchy hierarchy, NodeId id) {
        var node = tx.node(id);
        var others = new TreeMap<NodeId, Long>();
        if (node.health().sick()) {
            tx.nodes.forEach((other, known) -> others.put(other, known.incarnation()));
            others.remove(id);
            tx.warning(
                    hierarchy.name(),
                    MessageId.PLACED_DESPITE_OBSTACLE,
                    hierarchy.name(),
                    id,
                    node.health().verdict().about(id));
        }
        tx.node(node.withHealth(node.health().withTried(hierarchy.key(), others)));
    }

    /** Forgets the handovers that were tried for the hierarchy, so that every node may be tried again. */
    public static void forget(ClusterTransaction tx, Hierarchy hierarchy) {
        tx.nodes.replaceAll((_, node) -> node.withHealth(node.health().withTried(hierarchy.key(), new TreeMap<>())));
    }

    /** Why the hierarchy is still on a sick node; empty when it is on none. */
    public static Optional<Message> whyItStays(ClusterState state, Hierarchy hierarchy) {
        var placement = state.placementOf(hierarchy.key());
        var owner = placement.phase() == Phase.PLACED ? state.nodes().get(placement.owner()) : null;
        var move = placement.move();
        var isPlanned = move != null && (move.isPreparing() || !move.kind().isRequest()); // it has a problem of its own
        if (owner == null || !owner.health().sick() || isPlanned) {
            return Optional.empty();
        }
        if (Maintenance.includes(state, hierarchy, owner.id())) {
            return Optional.of(Message.of("it is in maintenance"));
        }
        var objections = new ArrayList<Message>();
        for (var id : state.nodes().keySet()) {
            var objection = id.equals(owner.id()) ? null : objection(state, hierarchy, owner, id);
            if (objection != null) {
                objections.add(Message.of("{}: {}", id, objection));
            }
        }
        return Optional.of(objections.isEmpty() ? Message.of("there is no other node") : Message.joined(objections));
    }

    /** Why the hierarchy is not handed over to this node, or null when it may be. */
    private static @Nullable Message objection(
            ClusterState present, Hierarchy hierarchy, ClusterNode owner, NodeId id) {
        var state = present.withPolicies(
                PlacementPolicies.NONE.withRules(present.policies().rules())); // no earlier request lifts a policy
        var node = Objects.requireNonNull(state.nodes().get(id));
        var obstacle = obstacle(state, hierarchy, node);
        if (obstacle != null) {
            return obstacle;
        }
        if (!node.health().grade().isFit()) {
            return node.health().verdict().about(id);
        }
        return node.isCurrent(owner.health().triedBy(hierarchy.key()).getOrDefault(id, -1L))
                ? Message.of(
                        "it was tried, or an operator chose otherwise; to try it again: ark resource clear {}",
                        hierarchy.name())
                : harmToOthers(state, hierarchy, node);
    }

    private static @Nullable Message obstacle(ClusterState state, Hierarchy hierarchy, ClusterNode node) {
        var obstacle = Candidates.obstacle(state, hierarchy, node.id());
        if (obstacle != null) {
            return obstacle;
        }
        if (PausedParts.wouldRunLessOn(state, hierarchy, node.id())) {
            return Message.of("{} failed there", hierarchy.name());
        }
        var kits = KitCompatibility.of(state, hierarchy, node.id());
        if (kits.fit() != KitCompatibility.Fit.FITS) {
            return kits.problem();
        }
        var isReported = state.kits().reported(node.id(), node.incarnation()) != null
                || hierarchy.members().stream().noneMatch(state.kits().served()::containsKey);
        if (!isReported) {
            return Message.of("it has not reported its kits yet");
        }
        // one cut link makes a node suspected for as long as it lasts; a node that is dead does not confirm the move
        return state.has(Feature.HANDOVER_ACROSS_CUT_LINK)
                ? badFinding(state, hierarchy, node)
                : doubt(state, hierarchy, node);
    }

    /** What suggests that a restore on this node would fail, or null. A move that nobody watches does not risk that. */
    public static @Nullable Message doubt(ClusterState state, Hierarchy hierarchy, ClusterNode node) {
        return node.suspectedBy().isEmpty() ? badFinding(state, hierarchy, node) : Message.of("it does not answer");
    }

    private static @Nullable Message badFinding(ClusterState state, Hierarchy hierarchy, ClusterNode node) {
        var preflights = hierarchy.members().stream()
                .flatMap(tag -> state.preflights().of(tag, node.id()).stream())
                .filter(problem -> problem.severity() == Severity.ERROR);
        var rehearsals = node.problems().stream()
                .filter(problem -> problem.title().is(MessageId.REHEARSAL_WORSE))
                .filter(problem -> hierarchy.members().stream()
                        .anyMatch(tag -> Message.literal(tag.value())
                                .equals(problem.title().values().getFirst())));
        return Stream.concat(preflights, rehearsals)
                .findFirst()
                .map(problem -> problem.title())
                .orElse(null);
    }

    /**
     * Why the handover would harm another hierarchy, or null. Colocations may make other hierarchies move, too. Each must be able to
     * follow, and none may be pushed off the target.
     */
    private static @Nullable Message harmToOthers(ClusterState state, Hierarchy hierarchy, ClusterNode target) {
        var harmed = new ArrayList<Tag>();
        ColocationConstraints.consequences(state, hierarchy, target, (trial, other) -> {
            var owner = Objects.requireNonNull(trial.placementOf(other.key()).owner());
            if (Maintenance.includes(state, other, owner) || obstacle(trial, other, target) != null) {
                harmed.add(other.name());
            }
            return Optional.of(target.id());
        });
        return harmed.isEmpty()
                ? null
                : Message.of("{} would have to stop because of its colocation", harmed.getFirst());
    }
}
