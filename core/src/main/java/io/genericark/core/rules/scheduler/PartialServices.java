package io.genericark.core.rules.scheduler;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.advice.Remedies;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.placement.Failover;
import io.genericark.core.placement.PartPause;
import io.genericark.core.placement.PartPause.Stage;
import io.genericark.core.placement.Parts;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.FailoverLimits;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.rules.releases.BlockedStops;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.PausedParts;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Lets a service run in part rather than not at all. When the owner gives a resource up, the first row that applies decides:
 *
 * <pre>
 * neither it nor what needs it is critical         pause
 * a node is left on which nothing has failed       failover
 * more runs on a node where another part failed    back to that node
 * nothing else would run, or a person is asked     release, and {@code PlacementRetries}
 * no top resource runs, after 4, 8, 16... retries  failover to the nodes where it failed before
 * otherwise                                        pause
 * </pre>
 *
 * In a <i>pause</i> the owner stops the resource and what needs it, and later asks to start them again. A restart of one resource is a pause
 * without a wait. The owner and the epoch stay, so a pause needs no safety rule of its own.
 *
 * <p>The search ends: each failure takes a node out of the second row, and a move by the third leaves a node on which less is known
 * to run than on its target.
 */
public final class PartialServices {

    /** The retries of a resource that has run for this long are forgotten. */
    private static final long STABLE_MILLIS = 600_000;

    private static final int RETRIES_BEFORE_A_SEARCH = 4;

    private PartialServices() {}

    /** Begins the restart of a resource and what needs it. */
    public static void restart(ClusterTransaction tx, Hierarchy hierarchy, Tag tag) {
        put(tx, hierarchy, tag, new PartPause(Stage.RESTART, 0, tx.index, tx.atMillis));
    }

    /** Whether a node that has failed long ago is worth interrupting what still runs. */
    public static boolean isWorthASearch(ClusterTransaction tx, Hierarchy hierarchy, Tag tag) {
        var state = tx.state();
        return !PausedParts.canPause(state, tag)
                || (stopsEveryTop(state, hierarchy, tag) && retries(tx, hierarchy, tag) == 0);
    }

    /** Pauses a resource whose failure is not worth a failover. False, and without effect, for any other. */
    public static boolean maybePauseMinor(ClusterTransaction tx, Hierarchy hierarchy, Tag tag) {
        var isMinor = PausedParts.isMinor(tx.state(), tag);
        if (isMinor) {
            pause(tx, hierarchy, tag);
        }
        return isMinor;
    }

    /** Decides what follows the failure of a critical resource, which the placement has recorded for its owner. */
    public static void failed(ClusterTransaction tx, Hierarchy hierarchy, Tag tag, NodeId owner, Message why) {
        if (hierarchy.members().size() > 1) {
            var known = new TreeSet<>(tx.placement(hierarchy).parts().failedOn(owner));
            known.removeIf(each -> tx.before.statusOf(each, owner).state().inService());
            known.add(tag);
            tx.placement(hierarchy, p -> p.withParts(p.parts().withFailures(owner, known)));
        }
        var state = tx.state();
        var isAnotherLeft = Candidates.isAnotherLeft(state, hierarchy);
        var better = isAnotherLeft ? Optional.<NodeId>empty() : runningMore(state, hierarchy, owner);
        var retries = retries(tx, hierarchy, tag);
        if (better.isPresent()) {
            var stay = new TreeMap<>(tx.placement(hierarchy).failedOn());
            stay.remove(better.get());
            var back = Message.of("{}; more of it runs on {}", why, better.get());
            tx.placement(hierarchy, p -> p.withFailedOn(stay).releasing(better.get(), back, tx.atMillis));
        } else if (isAnotherLeft
                || !PausedParts.canPause(state, tag)
                || isPersonAsked(state, hierarchy)
                || !tx.keeps(Safeguard.REST_OUTLASTS_FAILED_PART)) {
            tx.placement(hierarchy, p -> p.releasing(null, why, tx.atMillis));
        } else if (stopsEveryTop(state, hierarchy, tag)
                && isSearchDue(tx, retries)
                && Candidates.hasAnother(state, hierarchy)) {
            put(tx, hierarchy, tag, new PartPause(Stage.OVER, retries, tx.index, tx.atMillis));
            var search = Message.of("{}; retrying the nodes where it failed before", why);
            tx.placement(
                    hierarchy,
                    p -> p.withFailedOn(new TreeMap<>()).failedOn(owner, why).releasing(null, search, tx.atMillis));
        } else {
            pause(tx, hierarchy, tag);
        }
    }

    private static boolean isSearchDue(ClusterTransaction tx, int retries) {
        return (retries >= RETRIES_BEFORE_A_SEARCH && Integer.bitCount(retries) == 1)
                || !tx.keeps(Safeguard.SEARCH_FOR_A_NODE_ENDS);
    }

    /** The question of {@code failover=ask} is about a service that is out of service. */
    private static boolean isPersonAsked(ClusterState state, Hierarchy hierarchy) {
        return FailoverLimits.of(state, hierarchy) == Failover.ASK
                && onRequest(state, hierarchy).isPresent();
    }

    /** The best node that has not been tried, although an operator could move the hierarchy there. */
    public static Optional<NodeId> onRequest(ClusterState state, Hierarchy hierarchy) {
        var placement = state.placementOf(hierarchy.key());
        return state.nodes().keySet().stream()
                .filter(id ->
                        !id.equals(placement.owner()) && !placement.failedOn().containsKey(id))
                .filter(id -> Candidates.obstacleOnRequest(state, hierarchy, id) == null)
                .min(Candidates.bestFirst(state, hierarchy));
    }

    private static boolean stopsEveryTop(ClusterState state, Hierarchy hierarchy, Tag tag) {
        var down = PausedParts.down(state, hierarchy);
        down.addAll(PausedParts.affectedBy(state, List.of(tag)));
        return down.containsAll(Hierarchies.wantedRoots(state, hierarchy));
    }

    /** The node on which the most of the service would run, if that is more than on its owner. */
    private static Optional<NodeId> runningMore(ClusterState state, Hierarchy hierarchy, NodeId owner) {
        var parts = state.placementOf(hierarchy.key()).parts();
        var here = criticalRest(state, hierarchy, parts.failedOn(owner));
        return parts.failed().keySet().stream()
                .filter(id -> criticalRest(state, hierarchy, parts.failedOn(id)) > here)
                .filter(id -> Candidates.obstacle(state, hierarchy, id) == null)
                .min(Comparator.<NodeId>comparingLong(id -> -criticalRest(state, hierarchy, parts.failedOn(id)))
                        .thenComparing(Candidates.bestFirst(state, hierarchy)));
    }

    private static long criticalRest(ClusterState state, Hierarchy hierarchy, Collection<Tag> failed) {
        return failed.stream().anyMatch(tag -> PausedParts.wouldStopAPrimary(state, tag))
                ? 0
                : PausedParts.restWithout(state, hierarchy, failed).stream()
                        .filter(tag -> PausedParts.isCritical(state, tag))
                        .count();
    }

    private static int retries(ClusterTransaction tx, Hierarchy hierarchy, Tag tag) {
        var last = tx.placement(hierarchy).parts().pauses().get(tag);
        var isForgotten =
                last == null || (last.stage() == Stage.OVER && tx.atMillis - last.sinceMillis() >= STABLE_MILLIS);
        return isForgotten ? 0 : Objects.requireNonNull(last).retries() + 1;
    }

    private static void pause(ClusterTransaction tx, Hierarchy hierarchy, Tag tag) {
        var pause = new PartPause(Stage.FAILED, retries(tx, hierarchy, tag), tx.index, tx.atMillis);
        put(tx, hierarchy, tag, pause);
        tx.warning(
                hierarchy.name(),
                MessageId.PART_IS_RETRIED,
                hierarchy.name(),
                tx.placement(hierarchy).owner(),
                Message.words(PausedParts.down(tx.state(), hierarchy)),
                tag,
                pause.millis() / 1_000,
                onRequest(tx.state(), hierarchy)
                        .map(to -> Message.of(
                                ". To move it to {}: {}",
                                to,
                                Remedies.switchover(hierarchy.name(), to).text()))
                        .orElse(Message.EMPTY));
    }

    public static void resume(ClusterTransaction tx, Command.ResumePart c) {
        var hierarchy = Preconditions.ownedHierarchy(tx, c.tag(), c.node(), c.incarnation(), c.epoch());
        var placement = tx.placement(hierarchy);
        var pause = placement.parts().pauses().get(c.tag());
        if (placement.phase() != Phase.PLACED || pause == null || !pause.holds() || pause.since() != c.since()) {
            throw RejectedException.stale("{} is no longer waiting for a retry", c.tag());
        }
        if (pause.stage() == Stage.RESTART) {
            tx.placement(hierarchy, placement.withParts(placement.parts().without(c.tag())));
        } else {
            put(tx, hierarchy, c.tag(), pause.at(Stage.RETRYING, tx.atMillis));
            tx.info(c.tag(), MessageId.SERVICE_RETRIED, c.tag(), pause.millis() / 1_000);
        }
    }

    /** Ends the restarts of these resources that a failed stop has blocked, so that the owner starts what it has stopped. */
    public static void callOffBlockedRestarts(ClusterTransaction tx, Hierarchy hierarchy, Set<Tag> tags) {
        var placement = tx.placement(hierarchy);
        for (var tag : placement.parts().paused(pause -> pause.stage() == Stage.RESTART)) {
            if (tags.contains(tag)
                    && Hierarchies.withAncestors(tx.state(), tag).stream()
                            .anyMatch(placement.release().blocked()::containsKey)) {
                tx.placement(hierarchy, p -> p.withParts(p.parts().without(tag)));
            }
        }
    }

    /** Ends the pauses of resources that run again, were stopped, or have left the hierarchy. */
    static void settle(ClusterTransaction tx, Hierarchy hierarchy) {
        var placement = tx.placement(hierarchy);
        if (placement.parts().equals(Parts.NONE)) {
            return;
        }
        var state = tx.state();
        var owner = placement.phase() == Phase.PLACED ? placement.owner() : null;
        placement.parts().pauses().forEach((tag, pause) -> {
            if (!hierarchy.members().contains(tag)
                    || !Preconditions.knownResource(tx, tag).wanted()) {
                tx.placement(hierarchy, p -> p.withParts(p.parts().without(tag)));
            } else if (pause.stage() == Stage.RETRYING
                    && owner != null
                    && state.statusOf(tag, owner).state().inService()) {
                put(tx, hierarchy, tag, pause.at(Stage.OVER, tx.atMillis));
            }
        });
        if (owner != null
                && placement.failedOn().containsKey(owner)
                && PausedParts.failed(tx.state(), hierarchy).isEmpty()) {
            tx.placement(hierarchy, p -> p.cleared(owner));
        }
    }

    /** Restarts all of a hierarchy if a change of its definition has put a primary among what a pause stops. */
    static boolean maybeRestartWhole(ClusterTransaction tx, Hierarchy hierarchy, NodeId owner) {
        var isDue = tx.placement(hierarchy).parts().paused(PartPause::holds).stream()
                .anyMatch(tag -> PausedParts.wouldStopAPrimary(tx.state(), tag));
        if (isDue) {
            tx.placement(hierarchy, p -> p.cleared(owner));
            PlacementScheduler.release(tx, hierarchy, owner, Message.of(MessageId.RESTART_REQUESTED, owner));
        }
        return isDue;
    }

    /** Releases a hierarchy that lacks a critical part, once a node has turned up that may run all of it. */
    static boolean maybeLeave(ClusterTransaction tx, Hierarchy hierarchy, NodeId owner) {
        var placement = tx.placement(hierarchy);
        var waiting = placement.parts().paused(pause -> pause.stage() == Stage.FAILED);
        if (waiting.isEmpty() || wouldBeBlocked(tx.state(), hierarchy)) {
            return false;
        }
        var state = tx.state();
        var failed = waiting.stream()
                .filter(tag -> PausedParts.isCritical(state, tag))
                .findFirst();
        var target = Candidates.best(tx, hierarchy, placement, Set.of(owner))
                .filter(id -> tx.node(id).suspectedBy().isEmpty()
                        && !tx.node(id).health().sick())
                .filter(id -> KitCompatibility.of(state, hierarchy, id).fit() == KitCompatibility.Fit.FITS);
        if (failed.isEmpty() || target.isEmpty()) {
            return false;
        }
        var why = Message.of("{} has failed on {}, and {} may run all of it", failed.get(), owner, target.get());
        tx.placement(hierarchy, p -> p.failedOn(owner, p.failedOn().getOrDefault(owner, why)));
        PlacementScheduler.release(tx, hierarchy, null, why);
        return true;
    }

    /** Whether a release would only stop what runs, because a part cannot be stopped and its node is not shut down for that. */
    private static boolean wouldBeBlocked(ClusterState state, Hierarchy hierarchy) {
        return !state.placementOf(hierarchy.key()).release().blocked().isEmpty()
                && (state.fencing() == null || BlockedStops.withPolicy(state).noneMatch(hierarchy.members()::contains));
    }

    private static void put(ClusterTransaction tx, Hierarchy hierarchy, Tag tag, PartPause pause) {
        tx.placement(hierarchy, p -> p.withParts(p.parts().with(tag, pause)));
    }
}
