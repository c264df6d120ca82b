package io.genericark.core.machine;

import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.kit.KitOverride;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.PlannedMove;
import io.genericark.core.placement.ScheduledSwitchover;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.rules.scheduler.BlockedReleases;
import io.genericark.core.rules.scheduler.Handovers;
import io.genericark.core.rules.scheduler.PlannedMoves;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeRole;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Switchovers at a later time. A node reports that the time has come, and the switchover then takes place or fails, once. A failed one is kept
 * as a problem, until an operator cancels it, schedules another one, or moves the hierarchy.
 */
final class ScheduledSwitchovers {
    private ScheduledSwitchovers() {}

    /** Schedules a switchover. It checks only the configuration, because everything else may be different by then. */
    static void schedule(ClusterTransaction tx, Command.ScheduleSwitchover c) {
        var hierarchy = Preconditions.knownService(tx, c.tag());
        if (Preconditions.knownNode(tx, c.to()).role() == NodeRole.WITNESS) {
            throw RejectedException.because("{} cannot take it: {}", c.to(), Message.of("it is a witness"));
        }
        if (!hierarchy.isExtendedTo(c.to(), tx.resources)) {
            throw RejectedException.because("{} is not extended to {}", hierarchy.name(), c.to());
        }
        forget(tx, hierarchy, _ -> true).forEach((tag, replaced) -> announceCancellation(tx, tag, replaced));
        put(
                tx,
                tx.before.isServiceName(c.tag()) ? hierarchy.top() : c.tag(),
                new ScheduledSwitchover(
                        c.to(), c.atMillis(), c.time(), c.reason(), c.overlook(), tx.index, Message.of("")));
        tx.info(c.tag(), MessageId.SWITCHOVER_SCHEDULED, c.tag(), c.to(), c.time(), c.tag());
    }

    static void cancel(ClusterTransaction tx, Command.CancelSwitchover c) {
        var hierarchy = Preconditions.knownService(tx, c.tag());
        var cancelled = forget(tx, hierarchy, _ -> true);
        if (!PlannedMoves.maybeCancel(tx, hierarchy)
                && !BlockedReleases.maybeCallOff(tx, hierarchy)
                && cancelled.isEmpty()) {
            var placement = tx.placement(hierarchy);
            if (placement.phase() == Phase.RELEASING
                    && !placement.release().blocked().isEmpty()) {
                throw RejectedException.because(
                        "{} is being stopped on {} already: {}. Next: ark why {}",
                        c.tag(),
                        placement.owner(),
                        placement.cause(),
                        c.tag());
            }
            throw RejectedException.stale("no switchover of {} is scheduled", c.tag());
        }
        cancelled.forEach((tag, switchover) -> announceCancellation(tx, tag, switchover));
    }

    private static void announceCancellation(ClusterTransaction tx, Tag tag, ScheduledSwitchover switchover) {
        tx.info(tag, MessageId.SCHEDULED_SWITCHOVER_CANCELLED, tag, switchover.to(), switchover.time());
    }

    static void due(ClusterTransaction tx, Command.SwitchoverDue c) {
        Preconditions.currentNode(tx, c.node(), c.incarnation());
        var due = tx.policies.switchovers().get(c.tag());
        if (due == null || due.since() != c.since() || !due.waits()) {
            throw RejectedException.stale("{} does not wait for that time any more", c.tag());
        }
        tx.policies = tx.policies.withSwitchovers(SortedMaps.without(tx.policies.switchovers(), c.tag()));
        var placement = tx.before.placementOf(c.tag());
        if (placement.phase() == Phase.PLACED && due.to().equals(placement.owner())) {
            tx.info(c.tag(), MessageId.SCHEDULED_SWITCHOVER_NOT_NEEDED, c.tag(), due.time(), due.to());
            return;
        }
        try {
            requireSafe(tx, c, due);
            var reason =
                    due.reason().isBlank() ? Message.of("scheduled for {}", due.time()) : Message.literal(due.reason());
            ServiceCommands.switchover(
                    tx,
                    new Command.Switchover(c.tag(), due.to(), "", due.overlook()),
                    PlannedMove.Kind.SCHEDULED,
                    reason);
        } catch (RejectedException refused) { // a switchover is refused before it changes anything
            var why = refused.refusal.message();
            put(tx, c.tag(), due.failed(why));
            tx.warning(c.tag(), MessageId.SCHEDULED_SWITCHOVER_FAILED, c.tag(), due.to(), due.time(), why);
        }
    }

    /**
     * Rejects a switchover that has come due if an operator would not type it now: it is late, in maintenance, or its target is in doubt.
     */
    private static void requireSafe(ClusterTransaction tx, Command.SwitchoverDue c, ScheduledSwitchover due) {
        if (c.lateMillis() > ScheduledSwitchover.LATEST_MILLIS) {
            throw RejectedException.because(
                    "the cluster could not act until {} later", DurationText.text(c.lateMillis()));
        }
        var hierarchy = Hierarchies.of(tx.before, c.tag());
        var owner = tx.placement(hierarchy).owner();
        if (owner != null && Maintenance.includes(tx.before, hierarchy, owner)) {
            throw RejectedException.because("it is in maintenance");
        }
        var doubt = tx.placement(hierarchy).failedOn().containsKey(due.to())
                ? Message.of("{} failed there", hierarchy.name())
                : Handovers.doubt(tx.before, hierarchy, Preconditions.knownNode(tx, due.to()));
        if (doubt != null && due.overlook() == KitOverride.NOTHING) {
            throw RejectedException.because("{} cannot take it: {}", due.to(), doubt);
        }
    }

    static void forgetFailed(ClusterTransaction tx, Hierarchy hierarchy) {
        forget(tx, hierarchy, switchover -> !switchover.waits());
    }

    /** Removes scheduled switchovers, and returns those that were removed. */
    private static SortedMap<Tag, ScheduledSwitchover> forget(
            ClusterTransaction tx, Hierarchy hierarchy, Predicate<ScheduledSwitchover> which) {
        var removed = new TreeMap<>(tx.policies.switchovers());
        removed.entrySet()
                .removeIf(each -> !hierarchy.members().contains(each.getKey()) || !which.test(each.getValue()));
        var kept = new TreeMap<>(tx.policies.switchovers());
        kept.keySet().removeAll(removed.keySet());
        tx.policies = tx.policies.withSwitchovers(kept);
        return removed;
    }

    private static void put(ClusterTransaction tx, Tag tag, ScheduledSwitchover switchover) {
        tx.policies = tx.policies.withSwitchovers(SortedMaps.with(tx.policies.switchovers(), tag, switchover));
    }
}
