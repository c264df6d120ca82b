package io.genericark.core.health;

import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.placement.Countdown;
import io.genericark.core.placement.PartPause;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.rules.candidates.PlacementRetries;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.Comparator;
import java.util.Optional;

/**
 * The replicated state together with the present time, for views that show ages and the time left until a retry.
 *
 * @param nowMillis a wall clock, for ages in texts; no decision depends on it
 */
public record ClusterView(ClusterState state, long nowMillis) {
    private static final long NO_CLOCK = -1;

    /** A view without a clock: its texts name no ages, so they depend on the state alone. */
    public static ClusterView withoutClock(ClusterState state) {
        return new ClusterView(state, NO_CLOCK);
    }

    boolean hasClock() {
        return nowMillis != NO_CLOCK;
    }

    /** The state of a resource on its owner; without an owner, OSF if it failed on any node and is still wanted and barred there, or may still run. A service is as well as its worst wanted resource. */
    public ResourceState stateOf(Tag tag) {
        if (state.isServiceName(tag)) {
            return Hierarchies.of(state, tag).restoreOrder().stream()
                    .filter(this::isWanted)
                    .map(this::stateOf)
                    .min(Comparator.comparingInt(each -> each == ResourceState.ISP ? 2 : each.inService() ? 1 : 0))
                    .orElse(ResourceState.OSU);
        }
        var owner = state.placementOf(tag).owner();
        if (owner != null) {
            return state.statusOf(tag, owner).state();
        }
        var failed = state.nodes().keySet().stream()
                .anyMatch(n -> state.statusOf(tag, n).state() == ResourceState.OSF);
        var matters = (isWanted(tag) && !state.placementOf(tag).failedOn().isEmpty())
                || state.nodes().values().stream().anyMatch(node -> node.mayRun(tag));
        return failed && matters ? ResourceState.OSF : ResourceState.OSU;
    }

    /** True when all wanted resources of the hierarchy are in service. */
    public boolean inService(Hierarchy hierarchy, Placement placement) {
        return placement.owner() != null
                && hierarchy.members().stream()
                        .noneMatch(t -> isWanted(t) && !stateOf(t).inService());
    }

    /**
     * True when all that is wanted is in service, unless the resource that names the service is stopped, or an operator has stopped its last
     * top resource. A part that was added and never started changes nothing.
     */
    public boolean isServing(Hierarchy hierarchy, Placement placement) {
        var isTopStopped = hierarchy.roots().stream().noneMatch(this::isWanted)
                && hierarchy.roots().stream().anyMatch(state.policies().stops()::containsKey);
        return inService(hierarchy, placement) && stateOf(hierarchy.name()).inService() && !isTopStopped;
    }

    /** About how long until a hierarchy that failed everywhere is retried; -1 when no retry is pending. */
    public long millisToRetry(Hierarchy hierarchy) {
        var placement = state.placementOf(hierarchy.key());
        return PlacementRetries.first(state, hierarchy).isEmpty()
                ? -1
                : Math.max(0, placement.pauseMillis() - millisSince(placement.sinceMillis()));
    }

    /** About how long until this failed part of a service is retried; -1 when it does not wait for that. */
    public long millisToRetry(Tag part) {
        var placement = state.placementOf(part);
        var pause = placement.parts().pauses().get(part);
        return pause == null || pause.stage() != PartPause.Stage.FAILED || placement.phase() != Phase.PLACED
                ? -1
                : Math.max(0, pause.millis() - millisSince(pause.sinceMillis()));
    }

    /** The decision about the hierarchy of this resource that waits until a time is over; empty when none does. */
    public Optional<Countdown> countdown(Tag tag) {
        var key = Hierarchies.of(state, tag).key();
        return Optional.ofNullable(state.policies().countdowns().get(key));
    }

    /** About how long until the countdown is over. */
    public long millisLeft(Countdown countdown) {
        return Math.max(0, countdown.millis() - millisSince(countdown.sinceMillis()));
    }

    public boolean isWanted(Tag tag) {
        var resource = state.resources().get(tag);
        return resource != null ? resource.wanted() : state.anyWanted(Hierarchies.of(state, tag));
    }

    /** How long ago a wall-clock time was; never negative, because clocks of nodes differ. */
    public long millisSince(long atMillis) {
        return atMillis <= 0 ? -1 : Math.max(0, nowMillis - atMillis);
    }

    /** The text, followed by how long ago that was. */
    public Message withAge(Message text, long atMillis) {
        return hasClock() ? Message.of("{} ({})", text, DurationText.ago(millisSince(atMillis))) : text;
    }
}
