package io.genericark.route53;

import io.genericark.api.KitException;
import io.genericark.route53.DnsApi.Accepted;
import io.genericark.route53.DnsApi.State;
import io.genericark.route53.Tunables.Tries;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Tracks the changes that Route 53 has accepted but not yet reported as INSYNC, by resource; later checks ask for them. In memory
 * only: after a restart of the process, earlier changes are no longer tracked. Thread-safe.
 */
final class PendingDnsChanges {

    private final Map<String, Followed> byTag = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;

    /** @param remark stays the same until the next question, because each new text is an event */
    private record Followed(String changeId, long askedAt, int asked, Optional<String> remark) {}

    PendingDnsChanges(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Tracks this change of the resource from now on, instead of any earlier one. */
    void accepted(String tag, Accepted change) {
        if (change.state() == State.INSYNC) {
            byTag.remove(tag);
        } else {
            byTag.put(tag, new Followed(change.changeId(), nanoTime.getAsLong(), 0, Optional.empty()));
        }
    }

    void forget(String tag) {
        byTag.remove(tag);
    }

    /** The warning if the resource's change is overdue or unknown; asks Route 53 when the interval is over. */
    Optional<String> remark(String tag, DnsApi api, Tries tries) {
        Followed followed = byTag.get(tag);
        if (followed == null) {
            return Optional.empty();
        }
        long now = nanoTime.getAsLong();
        if (now - followed.askedAt() < tries.interval().toNanos()) {
            return followed.remark();
        }
        String id = followed.changeId();
        int asked = followed.asked() + 1;
        Optional<String> remark;
        try {
            if (api.state(id) == State.INSYNC) {
                byTag.remove(tag, followed);
                return Optional.empty();
            }
            remark = asked >= tries.count() ? Optional.of(overdue(id)) : Optional.empty();
        } catch (KitException e) {
            remark =
                    Optional.of("Route 53 has accepted change " + id + ", but its state is unknown: " + e.getMessage());
        }
        byTag.replace(tag, followed, new Followed(id, now, asked, remark));
        return remark;
    }

    private static String overdue(String changeId) {
        return "Route 53 has accepted change " + changeId
                + ", but some of its name servers may still return the old address (PENDING)."
                + " That is unusually long. Next: check the AWS Health Dashboard for Route 53";
    }
}
