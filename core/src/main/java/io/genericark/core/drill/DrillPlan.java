package io.genericark.core.drill;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.Probe;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The drill that an operator has asked for: the service, the cases to try, how to measure, and when.
 *
 * @param to the target of a switchover; null for the best node, until the drill begins
 * @param from the node that measures; null for one that the cluster chooses, until the drill begins
 * @param timeoutMillis how long a step may take
 * @param atMillis when its window opens, by the wall clock; 0 for at once
 * @param windowMillis for how long after that a case may begin
 */
@RecordBuilder
public record DrillPlan(
        Tag tag,
        List<DrillCase> cases,
        @Nullable NodeId to,
        Probe probe,
        @Nullable NodeId from,
        long timeoutMillis,
        long atMillis,
        long windowMillis,
        NodeWarnings warnings)
        implements DrillPlanBuilder.With {
    private static final int MOST_CASES = 20;
    private static final int LONGEST_PROBE = 1_000;
    private static final long LONGEST_MILLIS = 86_400_000;

    public DrillPlan {
        cases = List.copyOf(cases);
    }

    /** What follows from a warning that a node reports about its machine. */
    public enum NodeWarnings {
        REFUSE,
        IGNORE
    }

    /** A plan that begins at once and has no probe. */
    public static DrillPlan of(Tag tag, List<DrillCase> cases, long timeoutMillis) {
        return new DrillPlan(tag, cases, null, Probe.NONE, null, timeoutMillis, 0, 0, NodeWarnings.REFUSE);
    }

    public DrillPlan on(@Nullable NodeId target, NodeId observer) {
        return with().to(target).from(observer).build();
    }

    public boolean isScheduled() {
        return atMillis != 0;
    }

    /** Why an administrator may not ask for this; empty when it is valid. */
    public Optional<Message> problem() {
        if (cases.isEmpty() || cases.size() > MOST_CASES || cases.contains(DrillCase.RETURN)) {
            return Optional.of(Message.of("a drill has from 1 to {} cases. Next: ark drill run --help", MOST_CASES));
        }
        if (probe.exists() == probe.target().isBlank()
                || probe.target().length() > LONGEST_PROBE
                || probe.target().indexOf('\0') >= 0) {
            return Optional.of(Message.of("a probe is a text of 1 to {} characters", LONGEST_PROBE));
        }
        return isBounded(timeoutMillis) && (!isScheduled() || isBounded(windowMillis))
                ? Optional.empty()
                : Optional.of(Message.of("the timeout and the window of a drill are from 1s to 1d"));
    }

    private static boolean isBounded(long millis) {
        return 1_000 <= millis && millis <= LONGEST_MILLIS;
    }
}
