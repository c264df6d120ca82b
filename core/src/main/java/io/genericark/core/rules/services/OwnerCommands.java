package io.genericark.core.rules.services;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.advice.ReleaseAdvice;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.placement.GivingWay;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.CheckVerdict;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.rules.candidates.Patience;
import io.genericark.core.rules.releases.LastOwners;
import io.genericark.core.rules.scheduler.AutomaticSwitchback;
import io.genericark.core.rules.scheduler.PartialServices;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.PausedParts;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Applies what an owner reports about its hierarchy: the state of a resource, a blocked stop, giving up, the release, and that it is stable
 * again.
 *
 * <p>Each report names an incarnation and an epoch, and is rejected when they are no longer current. The report of the release is what lets
 * another node start at once, so a late one from an earlier placement would run the service twice. For the same reason, a late report of a
 * state does not lift a block.
 */
public final class OwnerCommands {

    private static final long HEALING_MILLIS = 60_000;

    private OwnerCommands() {}

    public static void report(ClusterTransaction tx, Command.Report c) {
        var hierarchy = Preconditions.ownedHierarchy(tx, c.tag(), c.node(), c.incarnation(), c.epoch());
        if (tx.has(Feature.EXPLICIT_UNBLOCK)
                && tx.placement(hierarchy).release().blocked().containsKey(c.tag())
                && tx.keeps(Safeguard.LATE_REPORT_KEEPS_BLOCK)) {
            throw RejectedException.stale("{} may still run on {}", c.tag(), c.node());
        }
        var earlier = tx.state();
        var before = earlier.statusOf(c.tag(), c.node());
        if (before.state() == c.state() && before.remark().equals(c.note())) {
            if (!c.tracking().isKnown() || c.tracking().equals(earlier.trackingOf(c.tag()))) {
                throw RejectedException.stale("{} has already reported this about {}", c.node(), c.tag());
            }
            LastOwners.inService(tx, c.tag(), c.node(), c.tracking());
            return;
        }
        var isStillUnknown =
                before.verdict().isInconclusive() && CheckVerdict.of(c.note()).isInconclusive();
        tx.status(
                c.tag(),
                c.node(),
                c.state(),
                c.note(),
                isStillUnknown ? before.sinceMillis() : tx.atMillis - c.servingMillis());
        tx.placement(hierarchy, p -> p.withRelease(p.release().without(c.tag())));
        var completesStart = !Hierarchies.isInService(earlier, hierarchy, c.node())
                && Hierarchies.isInService(tx.state(), hierarchy, c.node());
        var name = tx.has(Feature.STABLE_NAMES) ? hierarchy.name() : Hierarchies.wantedTop(earlier, hierarchy);
        var isSaidOfService = completesStart ? c.tag().equals(name) : completesRelease(tx, hierarchy, c);
        var isRepetition = isSaidOfService && c.note().isEmpty() && tx.has(Feature.SINGLE_STATE_EVENT);
        if (!isRepetition && (!isStillUnknown || before.state() != c.state())) {
            announceState(tx, c);
        }
        if (c.state().inService()) {
            LastOwners.inService(tx, c.tag(), c.node(), c.tracking());
        }
        if (completesStart) {
            // Nothing would tell when a node that has given way is well again, and trying it costs only its patience.
            tx.placement(hierarchy, p -> Patience.withoutGivenWay(p).withGivingWay(GivingWay.NONE));
            tx.info(name, MessageId.SERVICE_IN_SERVICE, name, c.node(), c.epoch());
        }
    }

    /** True if the resource that names its service is the last one to stop, so that the event of the release follows. */
    private static boolean completesRelease(ClusterTransaction tx, Hierarchy hierarchy, Command.Report c) {
        if (tx.placement(hierarchy).phase() != Phase.RELEASING || !c.tag().equals(hierarchy.name())) {
            return false;
        }
        var state = tx.state();
        return hierarchy.members().stream()
                .allMatch(tag -> state.statusOf(tag, c.node()).state() == ResourceState.OSU);
    }

    private static void announceState(ClusterTransaction tx, Command.Report c) {
        var severity = switch (c.state()) {
            case OSF -> Severity.ERROR;
            case ISU, ILLSTATE -> Severity.WARNING;
            case ISP -> Severity.INFO;
            case OSU -> c.note().isEmpty() ? Severity.INFO : Severity.WARNING;
        };
        var state = switch (c.state()) {
            case ISP -> Message.of(MessageId.RESOURCE_IN_SERVICE, c.tag(), c.node());
            case ISU -> Message.of(MessageId.RESOURCE_WARNED, c.tag(), c.node());
            case OSU -> Message.of(MessageId.RESOURCE_OUT_OF_SERVICE, c.tag(), c.node());
            case OSF -> Message.of(MessageId.RESOURCE_FAILED, c.tag(), c.node());
            case ILLSTATE -> Message.of(MessageId.RESOURCE_STATE_UNKNOWN, c.tag(), c.node());
        };
        tx.addEvent(severity, c.tag(), c.note().isEmpty() ? state : Message.of("{}: {}", state, c.note()));
    }

    public static void reportBlocked(ClusterTransaction tx, Command.ReportBlocked c) {
        var hierarchy = Preconditions.ownedHierarchy(tx, c.tag(), c.node(), c.incarnation(), c.epoch());
        if (c.reason().equals(tx.placement(hierarchy).release().blocked().get(c.tag()))) {
            throw RejectedException.stale("{} has already reported this about {}", c.node(), c.tag());
        }
        tx.status(c.tag(), c.node(), ResourceState.ILLSTATE, c.reason());
        tx.placement(hierarchy, p -> p.withRelease(p.release().blocked(c.tag(), c.reason())));
        tx.error(
                c.tag(),
                MessageId.RELEASE_BLOCKED,
                c.tag(),
                c.node(),
                Message.unstructured(c.reason()),
                ReleaseAdvice.blocked(tx.node(c.node()), c.tag()).text());
    }

    public static void reportUnblocked(ClusterTransaction tx, Command.ReportUnblocked c) {
        var hierarchy = Preconditions.ownedHierarchy(tx, c.tag(), c.node(), c.incarnation(), c.epoch());
        if (!tx.placement(hierarchy).release().blocked().containsKey(c.tag())
                || tx.state().statusOf(c.tag(), c.node()).sinceMillis() != c.sinceMillis()) {
            throw RejectedException.stale("{} has already reported this about {}", c.node(), c.tag());
        }
        tx.placement(hierarchy, p -> p.withRelease(p.release().without(c.tag())));
    }

    public static void giveUp(ClusterTransaction tx, Command.GiveUp c) {
        var hierarchy = Preconditions.ownedHierarchy(tx, c.tag(), c.node(), c.incarnation(), c.epoch());
        if (tx.placement(hierarchy).phase() != Phase.PLACED) {
            throw RejectedException.stale("{} is being released already", c.tag());
        }
        if (Maintenance.holdsMoves(tx) && Maintenance.includes(tx, hierarchy, c.node())) {
            throw RejectedException.stale("it is in maintenance");
        }
        if (Preconditions.knownResource(tx, c.tag()).wanted() && !PausedParts.isToRun(tx.state(), c.tag())) {
            throw RejectedException.stale("{} is being released already", c.tag());
        }
        var reason = tx.has(Feature.MESSAGE_IDS)
                ? c.reason()
                : Message.unstructured(c.reason().text());
        var why = Message.of(MessageId.GIVEN_UP, c.action().word(), c.tag(), c.node(), reason);
        tx.status(
                c.tag(), c.node(), ResourceState.OSF, tx.has(Feature.MESSAGE_CODES) ? reason : c.reason(), tx.atMillis);
        tx.addEvent(Severity.ERROR, c.tag(), why);
        if (PartialServices.maybePauseMinor(tx, hierarchy, c.tag())) {
            return;
        }
        if (mayHaveHealed(tx, hierarchy, c)) {
            tx.placement(hierarchy, p -> p.withFailedOn(new TreeMap<>()));
        }
        tx.placement(hierarchy, p -> p.failedOn(c.node(), why));
        var unchanged = c.unchanged();
        if (unchanged == null && tx.has(Feature.PARTIAL_SERVICES)) {
            PartialServices.failed(tx, hierarchy, c.tag(), c.node(), why);
        } else {
            tx.placement(hierarchy, p -> p.releasing(null, why, tx.atMillis));
        }
        tx.placement(
                hierarchy,
                p -> p.withGivingWay(
                        unchanged == null
                                ? p.givingWay().withUntouched(new TreeSet<>())
                                : p.givingWay().by(c.node(), unchanged)));
    }

    /** Whether the only nodes that are left have failed so long ago that they are a better choice than a pause. */
    private static boolean mayHaveHealed(ClusterTransaction tx, Hierarchy hierarchy, Command.GiveUp c) {
        return tx.has(Feature.OLD_FAILURES_HEAL)
                && tx.keeps(Safeguard.OLD_FAILURE_ALLOWS_FAILOVER)
                && c.action() != Action.RESTORE
                && tx.atMillis - c.silentMillis() - tx.placement(hierarchy).sinceMillis() >= HEALING_MILLIS
                && PartialServices.isWorthASearch(tx, hierarchy, c.tag())
                && !Candidates.isAnotherLeft(tx.state(), hierarchy)
                && Candidates.hasAnother(tx.state(), hierarchy);
    }

    /** True when a node has given a hierarchy up because of a quickCheck, by its entry in {@code Placement.failedOn}. */
    public static boolean isFailedCheck(Message why) {
        return why.is(MessageId.GIVEN_UP) && why.values().getFirst().equals(Message.dynamic(Action.QUICK_CHECK.word()));
    }

    public static void released(ClusterTransaction tx, Command.Released c) {
        if (UnprotectedServices.maybeRecordRelease(tx, c)) {
            return;
        }
        var hierarchy = Preconditions.ownedHierarchy(tx, c.tag(), c.node(), c.incarnation(), c.epoch());
        var placement = tx.placement(hierarchy);
        if (placement.phase() != Phase.RELEASING) {
            throw RejectedException.stale("{} is not being released", c.tag());
        }
        var earlier = tx.state();
        for (var tag : hierarchy.members()) {
            if (earlier.statusOf(tag, c.node()).state() != ResourceState.OSF) {
                tx.status(tag, c.node(), ResourceState.OSU, "");
            }
        }
        LastOwners.released(tx, hierarchy, c.node());
        var target = placement.next();
        var untouched = Patience.untouchedAfterRelease(earlier, hierarchy, c.node());
        var out = placement
                .out(placement.cause(), tx.atMillis)
                .withGivingWay(placement.givingWay().withUntouched(untouched));
        tx.placement(hierarchy, target == null ? out : out.preferring(target, placement.cause()));
        tx.info(hierarchy.name(), MessageId.SERVICE_OUT_OF_SERVICE, hierarchy.name(), c.node());
    }

    public static void stable(ClusterTransaction tx, Command.Stable c) {
        var hierarchy = Preconditions.ownedHierarchy(tx, c.tag(), c.node(), c.incarnation(), c.epoch());
        var placement = tx.placement(hierarchy);
        var stable = tx.keeps(Safeguard.FAILURE_PREVENTS_SWITCHBACK)
                ? AutomaticSwitchback.afterStability(tx.state(), hierarchy)
                : placement.withoutFailures();
        if (stable.equals(placement)) {
            throw RejectedException.stale("no failures to forget");
        }
        tx.placement(hierarchy, stable);
        var name = hierarchy.name();
        if (stable.failedOn().isEmpty()) {
            tx.info(name, MessageId.SERVICE_STABLE, name, c.node());
        }
    }
}
