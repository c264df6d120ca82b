package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;

import io.genericark.core.Tag;
import io.genericark.testbed.KitOutcome.Data;
import io.genericark.testbed.KitOutcome.Outage;
import io.genericark.testbed.KitOutcome.Place;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A service during one event. The {@link ServiceLab} says where it runs and whether it has saved. The status only says what ark has told the
 * operator, and for how long ark has had the service out of service.
 */
final class ObservedService {
    private final ServiceLab lab;
    private final Tag tag;
    private final KitEvent event;
    private final Duration timeout;
    private final Optional<Long> pidBefore;
    private final long epochBefore;
    private Optional<Long> downSinceNanos = Optional.empty();
    private Duration longestOutage = Duration.ZERO;

    /**
     * Begins to observe, before the event.
     *
     * @param timeout the shortest that an action of the resource has in this event
     */
    ObservedService(ServiceLab lab, Tag tag, KitEvent event, Duration timeout, StatusDocument status) {
        this.lab = lab;
        this.tag = tag;
        this.event = event;
        this.timeout = timeout;
        pidBefore = lab.pid(tag, A);
        epochBefore = status.epoch(tag);
    }

    KitEvent event() {
        return event;
    }

    /** An outage counts from the first status that shows it to the last, so a late status never lengthens it. */
    void note(StatusDocument status, long nowNanos) {
        if (status.isInService(tag)) {
            downSinceNanos = Optional.empty();
            return;
        }
        downSinceNanos = downSinceNanos.or(() -> Optional.of(nowNanos));
        var outage = Duration.ofNanos(nowNanos - downSinceNanos.orElseThrow());
        if (outage.compareTo(longestOutage) > 0) {
            longestOutage = outage;
        }
    }

    /** Whether ark has done what it will do, and has reached at least this. */
    boolean hasSettled(StatusDocument status, KitOutcome goal) {
        if (status.hasGivenUp(tag)) {
            return outcome(status).isAtLeast(goal);
        }
        var mustMove = event.isPlannedMove() || event == KitEvent.KILLED_NODE;
        if (!status.isInService(tag) || (mustMove && status.epoch(tag) == epochBefore)) {
            return false;
        }
        var outcome = outcome(status);
        var isYetToNotice = isNowhere(outcome) && !isNowhere(goal);
        return !isYetToNotice && outcome.isAtLeast(goal);
    }

    private static boolean isNowhere(KitOutcome outcome) {
        return outcome.place() == Place.NOWHERE_UNREPORTED || outcome.place() == Place.NOWHERE_REPORTED;
    }

    KitOutcome outcome(StatusDocument status) {
        var place = place(status);
        return new KitOutcome(place, data(), place == Place.ONE_NODE ? outage() : Outage.UNTIL_AN_OPERATOR_ACTS);
    }

    /** Three quarters of a timeout count as a whole one, because the status shows an outage late. */
    private Outage outage() {
        var timeouts = longestOutage.plus(timeout.dividedBy(4)).dividedBy(timeout);
        return timeouts == 0 ? Outage.AT_ONCE : timeouts == 1 ? Outage.AFTER_A_TIMEOUT : Outage.AFTER_TWO_TIMEOUTS;
    }

    private Place place(StatusDocument status) {
        var nodes = Stream.of(A, B).filter(node -> lab.runs(tag, node)).toList();
        var isReported = !status.problems(tag).isEmpty();
        // A return can end a second copy, so only what runs afterwards counts for it.
        if (nodes.size() > 1 || (lab.ranTwice(tag) && event != KitEvent.RETURN)) {
            return isReported
                    ? Place.BOTH_REPORTED
                    : status.notes(tag).isEmpty() ? Place.BOTH_UNREPORTED : Place.BOTH_NOTED;
        } else if (nodes.isEmpty() || lab.hangs(tag, nodes.getFirst())) {
            return isReported ? Place.NOWHERE_REPORTED : Place.NOWHERE_UNREPORTED;
        }
        var node = nodes.getFirst();
        return event.rightNodes().contains(node) && status.isInServiceOn(tag, node) ? Place.ONE_NODE : Place.STUCK;
    }

    private Data data() {
        if (!event.isPlannedMove() || pidBefore.isEmpty() || pidBefore.equals(lab.pid(tag, A))) {
            return Data.NONE;
        }
        return lab.hasFlushed(tag, A) ? Data.SAVED : Data.UNSAVED;
    }

    /** For a person who reads a result. */
    String details(StatusDocument status) {
        return "%s was out of service for %d s, with timeouts of %d s; problems: %s; notes: %s"
                .formatted(
                        tag, longestOutage.toSeconds(), timeout.toSeconds(), status.problems(tag), status.notes(tag));
    }
}
