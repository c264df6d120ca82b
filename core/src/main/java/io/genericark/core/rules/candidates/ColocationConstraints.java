package io.genericark.core.rules.candidates;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.placement.Colocation;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.DependencyGraph;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.Scope;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps hierarchies on the same node or on different nodes, as the {@link Colocation} of their resources says.
 *
 * <pre>
 * avoid        the other one is on a node                 that node is taken only if there is none without
 * never-with   the other one is on a node                 the node cannot take it
 *              the other one comes to its node            released, and placed elsewhere
 * only-with    the other one is out, or elsewhere         released; only the node of the other one can take it
 * </pre>
 *
 * A constraint binds only the hierarchy that has it: the other one is placed first, as if there were none. But where
 * constraints form a circle, the hierarchies would push each other away without end, so {@code never-with} binds both sides there.
 *
 * <p>A command is refused if it makes a hierarchy depend on the place of one that follows it. So the hierarchies can be settled in one
 * pass, each after those that it names, and a placement comes to rest.
 */
public final class ColocationConstraints {

    private ColocationConstraints() {}

    /** Each hierarchy after those that its constraints name. */
    public static List<Hierarchy> inOrder(ClusterState state) {
        return inOrder(state, Scope.ALL);
    }

    /** The hierarchies of a scope, each after those that its constraints name. The scope must include all that have constraints. */
    public static List<Hierarchy> inOrder(ClusterState state, Scope scope) {
        var all = scope.hierarchies(state);
        if (state.policies().rules().colocations().isEmpty()) {
            return all;
        }
        var ordered = new ArrayList<Hierarchy>();
        var seen = new TreeSet<Tag>();
        all.forEach(hierarchy -> visit(state, hierarchy, seen, ordered));
        return ordered;
    }

    private static void visit(ClusterState state, Hierarchy hierarchy, Set<Tag> seen, List<Hierarchy> ordered) {
        if (seen.add(hierarchy.key())) {
            named(state, hierarchy, Colocation::others)
                    .forEach(tag -> visit(state, Hierarchies.of(state, tag), seen, ordered));
            ordered.add(hierarchy);
        }
    }

    /**
     * The resources that constraints of this kind bind the hierarchy to. Those that follow it anyway are left out, because it would never
     * come to rest.
     */
    private static SortedSet<Tag> binding(
            ClusterState state, Hierarchy hierarchy, Function<Colocation, SortedSet<Tag>> kind) {
        var named = named(state, hierarchy, kind);
        named.removeIf(tag -> needed(state, Hierarchies.of(state, tag)).contains(hierarchy.key()));
        return named;
    }

    /** What the constraints of the hierarchy name outside of it. */
    private static SortedSet<Tag> named(
            ClusterState state, Hierarchy hierarchy, Function<Colocation, SortedSet<Tag>> kind) {
        var colocations = state.policies().rules().colocations();
        var named = new TreeSet<Tag>();
        if (!colocations.isEmpty()) {
            hierarchy.members().stream()
                    .map(tag -> colocations.getOrDefault(tag, Colocation.ANY))
                    .map(kind)
                    .forEach(named::addAll);
            named.removeAll(hierarchy.members());
        }
        return named;
    }

    /** Why this node cannot take the hierarchy, or null when it can. */
    public static @Nullable Message obstacle(ClusterState state, Hierarchy hierarchy, NodeId node) {
        if (state.policies().rules().colocations().isEmpty()) {
            return null;
        }
        return conflictOn(state, hierarchy, node)
                .map(other ->
                        Message.of("{} never runs on the same node as {}, which is on it", hierarchy.name(), other))
                .or(() -> missing(state, hierarchy, node)
                        .map(other -> Message.of(
                                "{} runs only on the same node as {}, which is {}",
                                hierarchy.name(),
                                other,
                                where(state, other))))
                .orElse(null);
    }

    /** A resource on this node with which the hierarchy never runs. */
    public static Optional<Tag> conflictOn(ClusterState state, Hierarchy hierarchy, NodeId node) {
        var apart = binding(state, hierarchy, Colocation::neverWith);
        apart.addAll(apartInCircle(state, hierarchy));
        return apart.stream()
                .filter(other -> node.equals(state.placementOf(other).owner()))
                .findFirst();
    }

    /** A resource that would have to be on this node for the hierarchy to run there. */
    public static Optional<Tag> missing(ClusterState state, Hierarchy hierarchy, NodeId node) {
        return binding(state, hierarchy, Colocation::onlyWith).stream()
                .filter(other -> !node.equals(state.placementOf(other).owner()))
                .findFirst();
    }

    /** The keys of the hierarchies that this one would push away, and whose move could push it away in turn. */
    private static SortedSet<Tag> apartInCircle(ClusterState state, Hierarchy hierarchy) {
        if (!state.has(Feature.COLOCATION_CIRCLES)
                || state.policies().rules().colocations().isEmpty()) {
            return new TreeSet<>();
        }
        var movers = movers(state, hierarchy);
        movers.removeIf(key -> Collections.disjoint(
                binding(state, Hierarchies.of(state, key), Colocation::neverWith), hierarchy.members()));
        return movers;
    }

    /** The keys of this hierarchy and of all whose move may stop it. */
    public static SortedSet<Tag> movers(ClusterState state, Hierarchy hierarchy) {
        return reached(state, hierarchy, ColocationConstraints::mandatory);
    }

    private static SortedSet<Tag> mandatory(Colocation colocation) {
        var tags = new TreeSet<>(colocation.neverWith());
        tags.addAll(colocation.onlyWith());
        return tags;
    }

    private static Message where(ClusterState state, Tag other) {
        var owner = state.placementOf(other).owner();
        return owner == null ? Message.of("out of service") : Message.of("on {}", owner);
    }

    /** Why the hierarchy has to leave its node; empty when it may stay. One that is being stopped there makes way itself. */
    public static Optional<Message> reasonToLeave(ClusterState state, Hierarchy hierarchy, NodeId owner) {
        var comes = binding(state, hierarchy, Colocation::neverWith).stream()
                .filter(other -> owner.equals(state.placementOf(other).owner()))
                .filter(other -> state.placementOf(other).phase() != Phase.RELEASING)
                .findFirst()
                .map(other -> Message.of("it never runs on the same node as {}, which is on {} now", other, owner));
        return comes.or(() -> binding(state, hierarchy, Colocation::onlyWith).stream()
                .filter(other -> !owner.equals(state.placementOf(other).owner()))
                .findFirst()
                .map(other -> Message.of(
                        "it runs only on the same node as {}, which is {} now", other, where(state, other))));
    }

    /**
     * Visits the hierarchies that have to leave their nodes if this one moves, each after those that it depends on.
     *
     * @param newOwner gets the state so far, and says where the other hierarchy goes; empty if it stops
     */
    public static void consequences(
            ClusterState state,
            Hierarchy hierarchy,
            ClusterNode to,
            BiFunction<ClusterState, Hierarchy, Optional<NodeId>> newOwner) {
        if (state.policies().rules().colocations().isEmpty()) {
            return;
        }
        var trial = new ClusterTransaction(state, state.index(), 0, Safeguard.ALL);
        trial.placement(hierarchy, p -> p.placed(to.id(), to.incarnation(), p.epoch(), p.cause(), 0));
        for (var other : inOrder(state)) {
            var owner = trial.placement(other).owner();
            if (owner != null
                    && !other.key().equals(hierarchy.key())
                    && reasonToLeave(state, other, owner).isEmpty()
                    && reasonToLeave(trial.state(), other, owner).isPresent()) {
                var next = newOwner.apply(trial.state(), other).map(trial::node).orElse(null);
                trial.placement(
                        other,
                        p -> next == null
                                ? p.out(p.cause(), 0)
                                : p.placed(next.id(), next.incarnation(), p.epoch(), p.cause(), 0));
            }
        }
    }

    /** The hierarchies that would have to leave their nodes if this one moves, and that no other node would take. */
    public static List<Hierarchy> stranded(ClusterState state, Hierarchy hierarchy, ClusterNode to) {
        var stranded = new ArrayList<Hierarchy>();
        consequences(state, hierarchy, to, (trial, other) -> {
            var target = Candidates.best(trial, other, trial.placementOf(other.key()));
            if (target.isEmpty()) {
                stranded.add(other);
            }
            return target;
        });
        return stranded;
    }

    /** Whether the move of another hierarchy would let this one run on the node, and leave no third one without a node. */
    public static boolean wouldMakeRoom(
            ClusterState state, Hierarchy hierarchy, NodeId node, Hierarchy other, ClusterNode to) {
        var trial = new ClusterTransaction(state, state.index(), 0, Safeguard.ALL);
        trial.placement(other, p -> p.placed(to.id(), to.incarnation(), p.epoch(), p.cause(), 0));
        return obstacle(trial.state(), hierarchy, node) == null
                && stranded(state, other, to).isEmpty();
    }

    /** Whether the hierarchy runs only beside another one, which is still to run on this node. */
    public static boolean followsOnNode(ClusterState state, Hierarchy hierarchy, NodeId node) {
        var leaders = binding(state, hierarchy, Colocation::onlyWith);
        return !leaders.isEmpty()
                && leaders.stream()
                        .map(state::placementOf)
                        .allMatch(other -> other.phase() == Phase.PLACED && node.equals(other.owner()));
    }

    /** What runs on this node that the hierarchy avoids; empty when nothing does. */
    static Optional<Tag> avoided(ClusterState state, Hierarchy hierarchy, NodeId node) {
        return binding(state, hierarchy, Colocation::avoid).stream()
                .filter(other -> node.equals(state.placementOf(other).owner()))
                .findFirst();
    }

    // ---- changes ----------------------------------------------------------------------------------------------------

    public static void set(ClusterTransaction tx, Command.SetColocation c) {
        Preconditions.knownResource(tx, c.tag());
        c.colocation().others().forEach(other -> Preconditions.knownResource(tx, other));
        var rules = tx.policies.rules();
        if (rules.colocationOf(c.tag()).equals(c.colocation())) {
            throw RejectedException.stale("{} has this colocation policy already", c.tag());
        }
        requireOtherHierarchies(tx.state(), c);
        tx.policies = tx.policies.withRules(rules.with(c.tag(), c.colocation()));
        requireOrder(tx.state(), _ -> true);
        tx.info(c.tag(), MessageId.COLOCATION_POLICY_SET, c.tag());
    }

    /** Rejects a new dependency if the constraints of the joined hierarchy would contradict each other. */
    public static void requireOrderAfterJoin(ClusterState state, Hierarchy joined) {
        if (state.has(Feature.COLOCATION_CIRCLES)) {
            requireOrder(state, needed(state, joined)::contains);
        }
    }

    private static void requireOtherHierarchies(ClusterState state, Command.SetColocation c) {
        var hierarchy = Hierarchies.of(state, c.tag());
        for (var other : c.colocation().others()) {
            if (hierarchy.members().contains(other)) {
                throw RejectedException.because(
                        other.equals(c.tag())
                                ? "{} always runs on the same node as itself"
                                : "{} and {} depend on each other, so they always run on the same node",
                        c.tag(),
                        other);
            }
        }
        for (var other : c.colocation().onlyWith()) {
            if (isIn(state, c.colocation().neverWith(), other)
                    || isIn(state, c.colocation().avoid(), other)) {
                throw RejectedException.because("{} cannot run both with {} and without it", c.tag(), other);
            }
        }
    }

    private static boolean isIn(ClusterState state, Collection<Tag> tags, Tag other) {
        return Hierarchies.of(state, other).members().stream().anyMatch(tags::contains);
    }

    /**
     * Rejects a constraint that names a hierarchy which follows the constrained one. The order in which constraints are set makes no
     * difference.
     *
     * @param isChecked chooses hierarchies by their keys
     */
    private static void requireOrder(ClusterState state, Predicate<Tag> isChecked) {
        state.policies().rules().colocations().forEach((tag, colocation) -> {
            var hierarchy = Hierarchies.of(state, tag);
            for (var other : colocation.others()) {
                if (isChecked.test(hierarchy.key())
                        && !hierarchy.members().contains(other)
                        && needed(state, Hierarchies.of(state, other)).contains(hierarchy.key())) {
                    throw RejectedException.because(
                            "{} would run only on the same node as {}, so {} cannot depend on where {} is. If they must always run"
                                    + " together: ark resource depend {} {}",
                            other,
                            tag,
                            tag,
                            other,
                            tag,
                            other);
                }
            }
        });
    }

    /** The keys of all hierarchies that must run before this one can. */
    private static SortedSet<Tag> needed(ClusterState state, Hierarchy from) {
        return reached(state, from, Colocation::onlyWith);
    }

    /** The keys of this hierarchy and of all that a chain of such constraints leads to. */
    private static SortedSet<Tag> reached(
            ClusterState state, Hierarchy from, Function<Colocation, SortedSet<Tag>> kind) {
        return DependencyGraph.reach(
                from.key(),
                key -> new TreeSet<>(named(state, Hierarchies.of(state, key), kind).stream()
                        .map(tag -> Hierarchies.of(state, tag).key())
                        .toList()));
    }
}
