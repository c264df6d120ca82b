package io.genericark.core.placement;

import io.genericark.core.Message;
import io.genericark.core.resource.Policy;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * The policy of a resource for what the cluster does by itself: where its hierarchy fails over, when it switches back, and what follows a
 * failed stop or repeated failures.
 *
 * @param failover where it moves; of several resources in a hierarchy, the strictest counts
 * @param switchbackDelayMillis how long a better node must have been back before an automatic switchback; 0 for not at all. As with
 *     {@link Policy#switchback}, the first root of the hierarchy counts
 * @param answerMillis how long a person has to approve a failover; 0 for no limit
 * @param unanswered the answer after that time
 * @param rebootAfter after how many failed retries the machine reboots, if the service can run on no other; 0 for never. See {@code Reboots}
 * @param rtoMillis the longest outage with which a drill passes; 0 for no limit
 * @param failedStop of several resources in a hierarchy, one with {@code FENCE} is enough
 * @param critical whether the failure of the resource is worth a failover of its service
 */
@RecordBuilder
public record FailoverPolicy(
        Failover failover,
        long switchbackDelayMillis,
        long answerMillis,
        FailoverAnswer unanswered,
        int rebootAfter,
        long rtoMillis,
        FailedStop failedStop,
        boolean critical)
        implements FailoverPolicyBuilder.With {

    /** The limit of {@code rebootAfter}: this many retries take more than half a day. */
    public static final int MOST_RETRIES = 100;

    public static final FailoverPolicy DEFAULT =
            new FailoverPolicy(Failover.AUTOMATIC, 0, 600_000, FailoverAnswer.APPROVE, 0, 0, FailedStop.BLOCK, true);

    /** Why an administrator may not set this policy; empty when it is valid. */
    public Optional<Message> problem() {
        if (rebootAfter < 0 || rebootAfter > MOST_RETRIES) {
            return Optional.of(Message.of(
                    "the failover policy is out of bounds: a reboot follows at most {} retries", MOST_RETRIES));
        }
        return isBounded(switchbackDelayMillis) && isBounded(answerMillis) && isBounded(rtoMillis)
                ? Optional.empty()
                : Optional.of(Message.of(
                        "the failover policy is out of bounds: its times are from 0 to {} ms", Policy.LONGEST_MILLIS));
    }

    private static boolean isBounded(long millis) {
        return 0 <= millis && millis <= Policy.LONGEST_MILLIS;
    }
}
