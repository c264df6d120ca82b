package io.genericark.core.rules.candidates;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.placement.GivingWay;
import io.genericark.core.placement.LastOwner;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.PausedParts;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * How long a restore waits for an outside service, such as the API of a cloud, before it gives way to another node.
 *
 * <pre>
 * another candidate has not been tried      ten seconds
 * all other candidates have given way       twice as long; then they take turns without a pause, and every second round doubles the time
 * there is no other candidate               its whole timeout, after which it fails
 * the resource is not critical              the same
 * </pre>
 *
 * Giving way is a failure like any other, with a release and a new epoch, so it needs no safety rule of its own. The times double so that a
 * service also starts if all nodes are merely slow. Once they reach the timeout, {@link PlacementRetries} takes over.
 */
public final class Patience {
    private static final long SHORTEST_MILLIS = 10_000;
    private static final int MOST_ROUNDS = 10;

    private Patience() {}

    /** The patience of the owner's restore of this resource; empty if it must not give way. */
    public static OptionalLong millis(ClusterState state, Tag tag) {
        var placement = state.placementOf(tag);
        var resource = state.resources().get(tag);
        var owner = placement.owner();
        if (!state.has(Feature.GIVING_WAY) || resource == null || owner == null || placement.phase() != Phase.PLACED) {
            return OptionalLong.empty();
        }
        if (PausedParts.isMinor(state, tag)) {
            return OptionalLong.empty();
        }
        var hierarchy = Hierarchies.of(state, tag);
        var hasUntried = Candidates.isAnotherLeft(state, hierarchy);
        var hasOther = hasUntried
                || Candidates.best(state, hierarchy, withoutGivenWay(placement), Set.of(owner))
                        .isPresent();
        var rounds = placement.givingWay().rounds();
        var doublings = rounds == 0 && hasUntried ? 0 : 1 + rounds / 2;
        var millis = SHORTEST_MILLIS << doublings;
        return hasOther && rounds < MOST_ROUNDS && millis < resource.policy().timeoutMillis(Action.RESTORE)
                ? OptionalLong.of(millis)
                : OptionalLong.empty();
    }

    /** Whether the owner gets the resource back as it has left it. */
    public static boolean isUntouched(ClusterState state, Tag tag) {
        var placement = state.placementOf(tag);
        var last = state.lastOwners().get(tag);
        return last != null
                && last.node().equals(placement.owner())
                && placement.givingWay().untouched().contains(tag);
    }

    /** Lets the nodes that have given way be tried again, if no other one is left. The one that has just done so comes last. */
    public static void nextRound(ClusterTransaction tx, Hierarchy hierarchy) {
        var placement = tx.placement(hierarchy);
        var way = placement.givingWay();
        if (way.nodes().isEmpty()
                || way.rounds() >= MOST_ROUNDS
                || !hierarchy.isAnyWanted(tx.resources)
                || Candidates.best(tx, hierarchy, placement).isPresent()) {
            return;
        }
        var again = withoutGivenWay(placement);
        var last = tx.before.placementOf(hierarchy.key()).owner();
        if (last != null
                && way.nodes().contains(last)
                && Candidates.best(tx, hierarchy, again, Set.of(last)).isPresent()) {
            var stay = new TreeMap<>(placement.failedOn());
            stay.keySet().removeIf(node -> !node.equals(last) && way.nodes().contains(node));
            again = placement.withFailedOn(stay);
        }
        if (Candidates.best(tx, hierarchy, again).isPresent()) {
            tx.placement(
                    hierarchy,
                    again.withGivingWay(again.givingWay().withRounds(way.rounds() + 1))
                            .withCause(Message.of("{}; retrying the nodes where it failed before", placement.cause())));
        }
    }

    /** This placement without the failures of nodes that have only given way. */
    public static Placement withoutGivenWay(Placement placement) {
        var failed = new TreeMap<>(placement.failedOn());
        failed.keySet().removeAll(placement.givingWay().nodes());
        return placement.withFailedOn(failed);
    }

    /** The resources that are {@linkplain GivingWay#untouched untouched} once this node has released the hierarchy. */
    public static SortedSet<Tag> untouchedAfterRelease(ClusterState state, Hierarchy hierarchy, NodeId node) {
        var way = state.placementOf(hierarchy.key()).givingWay();
        var untouched = new TreeSet<>(way.nodes().contains(node) ? way.untouched() : Set.<Tag>of());
        for (var tag : hierarchy.members()) {
            var last = state.lastOwners().get(tag);
            var resource = state.resources().get(tag);
            if (state.has(Feature.GIVING_WAY)
                    && last != null
                    && last.node().equals(node)
                    && last.ending() == LastOwner.Ending.NOT_YET
                    && resource != null
                    && resource.wanted()
                    && state.statusOf(tag, node).state() != ResourceState.OSF) {
                untouched.add(tag);
            }
        }
        return untouched;
    }
}
