package io.genericark.core.drill;

import io.genericark.core.Message;
import io.genericark.core.MessageId;

/** How a drill or one of its steps stands, or how it ended. */
public enum DrillResult {
    SCHEDULED,
    RUNNING,
    PASSED,
    FAILED,
    /** The drill ended before its first step, so nothing was disturbed. */
    REFUSED,
    /** A real failure, an operator's command or the end of its window has ended it. */
    ABORTED,
    CANCELLED;

    /** The event of a drill that has reached this result. */
    public MessageId announcement() {
        return switch (this) {
            case SCHEDULED -> MessageId.DRILL_SCHEDULED;
            case RUNNING -> MessageId.DRILL_RUNNING;
            case PASSED -> MessageId.DRILL_PASSED;
            case FAILED -> MessageId.DRILL_FAILED;
            case REFUSED -> MessageId.DRILL_REFUSED;
            case ABORTED -> MessageId.DRILL_ABORTED;
            case CANCELLED -> MessageId.DRILL_CANCELLED;
        };
    }

    public Message word() {
        return switch (this) {
            case SCHEDULED -> Message.of("is scheduled");
            case RUNNING -> Message.of("has begun");
            case PASSED -> Message.of("has passed");
            case FAILED -> Message.of("has failed");
            case REFUSED -> Message.of("was refused");
            case ABORTED -> Message.of("was aborted");
            case CANCELLED -> Message.of("was cancelled");
        };
    }
}
