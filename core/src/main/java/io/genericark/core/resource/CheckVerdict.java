package io.genericark.core.resource;

import io.genericark.core.Message;
import io.genericark.core.MessageId;

/** What the note of a resource says about its last quickCheck. */
public enum CheckVerdict {
    /** The check found nothing wrong, or the note is about something else. */
    NONE,
    /** The check found the resource out of service, but not yet often enough to act. */
    FAILED,
    /** The service did not answer. */
    UNANSWERED,
    /** The check could not be made. */
    UNKNOWN;

    public static CheckVerdict of(Message note) {
        if (note.is(MessageId.CHECK_UNANSWERED, MessageId.SERVICE_SILENT, MessageId.SILENT_SERVICE_STAYS)) {
            return UNANSWERED;
        }
        return note.is(MessageId.CHECK_FAILED) ? FAILED : note.is(MessageId.CHECK_INCONCLUSIVE) ? UNKNOWN : NONE;
    }

    /** The check did not show whether the resource is in service. */
    public boolean isInconclusive() {
        return this == UNANSWERED || this == UNKNOWN;
    }

    /** Whether several checks in a row with this verdict lead to a recovery. */
    public boolean isFailure() {
        return this == FAILED || this == UNANSWERED;
    }
}
