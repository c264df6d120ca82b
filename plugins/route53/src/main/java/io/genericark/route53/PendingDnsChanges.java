package io.genericark.route53;

import io.genericark.api.KitException;
import io.genericark.route53.DnsApi.Accepted;
import io.genericark.route53.DnsApi.State;
import io.genericark.route53.Tunables.Tries;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Tracks the changes that Route 53 has accepted but not yet reported as INSYNC, by resource; later checks ask for them. In memory
 * only: after a restart of the process, earlier changes are no longer tracked. Thread-safe.
 */
final class PendingDnsChanges {

    private static final String USUAL = "Next: nothing; the change is being tracked";
    private static final String UNUSUAL = "That is unusually long. Next: check the AWS Health Dashboard for Route 53";

    private final Map<String, Followed> byTag = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;

    private record Followed(String changeId, long acceptedAt, long askedAt, int asked) {
        Followed askedAgain(long now) {
            return new Followed(changeId, acceptedAt, now, asked + 1);
        }
    }

    PendingDnsChanges(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Tracks this change of the resource from now on, instead of any earlier one. */
    void accepted(String tag, Accepted change) {
        long now = nanoTime.getAsLong();
        if (change.state() == State.INSYNC) {
            byTag.remove(tag);
        } else {
            byTag.put(tag, new Followed(change.changeId(), now, now, 0));
        }
    }

    void forget(String tag) {
        byTag.remove(tag);
    }

    /** The warning about the resource's change, if any; asks Route 53 when the interval is over. */
    Optional<String> remark(String tag, DnsApi api, Tries tries) {
        Followed followed = byTag.get(tag);
        if (followed == null) {
            return Optional.empty();
        }
        long now = nanoTime.getAsLong();
        Duration since = Duration.ofNanos(now - followed.acceptedAt());
        if (now - followed.askedAt() < tries.interval().toNanos()) {
            return Optional.of(pending(followed, since, tries));
        }
        Followed asked = followed.askedAgain(now);
        try {
            if (api.state(followed.changeId()) == State.INSYNC) {
                byTag.remove(tag, followed);
                return Optional.empty();
            }
            byTag.replace(tag, followed, asked);
            return Optional.of(pending(asked, since, tries));
        } catch (KitException e) {
            byTag.replace(tag, followed, asked);
            return Optional.of("Route 53 has accepted change " + followed.changeId() + ", but its state is unknown: "
                    + e.getMessage());
        }
    }

    private static String pending(Followed followed, Duration since, Tries tries) {
        return "Route 53 has accepted change " + followed.changeId() + " " + since.toSeconds()
                + " s ago, but some of its name servers may still return the old address (PENDING). "
                + (followed.asked() >= tries.count() ? UNUSUAL : USUAL);
    }
}
