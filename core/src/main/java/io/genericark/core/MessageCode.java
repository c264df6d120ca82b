package io.genericark.core;

import org.jspecify.annotations.Nullable;

/**
 * The messages that code has to recognize, each with its English template or its {@link MessageId}. The name of a constant is stored and
 * never changes; its template may be reworded. The values keep their order.
 */
public enum MessageCode {
    NODE_STOPPING(MessageId.NODE_STOPPING),
    NODE_STOPPING_UNPROTECTED(MessageId.NODE_STOPPING_UNPROTECTED),
    NODE_MODE_CHANGED("{} is now {}"),
    NODE_SUSPECTED(MessageId.NODE_SUSPECTED),
    NODE_LOST(MessageId.NODE_LOST),
    LAST_WILL("its process ended, and its guard has released what ark tracks"),

    CUT_OFF(MessageId.CUT_OFF),
    WRONG_FENCING_TARGET(MessageId.WRONG_FENCING_TARGET),
    KIT_HOST_DOWN(MessageId.KIT_HOST_DOWN),
    DESTINATION_UNREACHED(MessageId.DESTINATION_UNREACHED),

    STORE_UNUSABLE(MessageId.STORE_UNUSABLE),
    STORE_UNUSABLE_WITHOUT_LEASE(MessageId.STORE_UNUSABLE_WITHOUT_LEASE),
    STORE_CHOSEN(MessageId.STORE_CHOSEN),
    STORE_NOT_CHANGED(MessageId.STORE_NOT_CHANGED),
    STORE_ADDED(MessageId.STORE_ADDED),

    CHECK_FAILED("quickCheck failed, {} of {} in a row: {}"),
    CHECK_INCONCLUSIVE("the last quickCheck was inconclusive: {}"),
    CHECK_UNANSWERED("no answer to quickCheck, {} of {} in a row: {}"),
    SERVICE_SILENT("no answer to quickCheck, {} in a row: {}"),
    SILENT_SERVICE_STAYS("no answer to quickCheck, and no other node is left to try, so it stays here: {}"),
    GIVEN_UP(MessageId.GIVEN_UP),

    /** A reason without values is the text of a user. */
    SWITCHOVER_REQUESTED("switchover to {} requested: {}"),
    NOT_BACK_AFTER_DRILL("{} is not back on {}. Next: ark switchover {} --to {}"),
    REHEARSAL_WORSE(MessageId.REHEARSAL_WORSE),
    PLAN_NOT_REHEARSED("its plan");

    private final String template;
    private final @Nullable MessageId id;

    MessageCode(String template) {
        this.template = template;
        id = null;
    }

    MessageCode(MessageId id) {
        template = id.template();
        this.id = id;
    }

    /** Returns null if the message has no number. */
    public @Nullable MessageId id() {
        return id;
    }

    String template() {
        return template;
    }
}
