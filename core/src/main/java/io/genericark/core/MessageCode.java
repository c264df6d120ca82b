package io.genericark.core;

/**
 * The messages that code has to recognize, each with its English. The name of a constant is stored and never changes; its template may be
 * reworded. The values keep their order.
 */
public enum MessageCode {
    NODE_STOPPING("{} is stopping"),
    NODE_STOPPING_UNPROTECTED("{} is stopping, and its services keep running"),
    NODE_MODE_CHANGED("{} is now {}"),
    NODE_SUSPECTED("{} is suspected by {}: no answer to heartbeats for {} ms"),
    NODE_LOST("{} is lost: {}"),
    LAST_WILL("its process ended, and its guard has released everything"),

    CUT_OFF("none of the hosts in ark.tcp-remote answers"),
    WRONG_FENCING_TARGET("{} is never shut down, because its fencing settings name another machine"),
    KIT_HOST_DOWN("the kit-host does not work"),
    DESTINATION_UNREACHED("alerts do not reach {}"),

    STORE_UNUSABLE("if a node fails now, the services stop"),
    STORE_UNUSABLE_WITHOUT_LEASE("the store gives this node no vote"),
    STORE_CHOSEN("both nodes look for the new store {}"),
    STORE_NOT_CHANGED("the store was not changed: {} cannot use {}: {}"),
    STORE_ADDED("the store {} was added to the voters, version {}"),

    CHECK_FAILED("quickCheck failed, {} of {} in a row: {}"),
    CHECK_INCONCLUSIVE("the last quickCheck was inconclusive: {}"),
    CHECK_UNANSWERED("no answer to quickCheck, {} of {} in a row: {}"),
    SERVICE_SILENT("no answer to quickCheck, {} in a row: {}"),
    SILENT_SERVICE_STAYS("no answer to quickCheck, and no other node is left to try, so it stays here: {}"),
    GIVEN_UP("{} of {} failed on {}: {}"),

    /** A reason without values is the text of a user. */
    SWITCHOVER_REQUESTED("switchover to {} requested: {}"),
    NOT_BACK_AFTER_DRILL("{} is not back on {}. Next: ark switchover {} --to {}"),
    REHEARSAL_WORSE("the rehearsal of {} got worse: {}"),
    PLAN_NOT_REHEARSED("its plan");

    private final String template;

    MessageCode(String template) {
        this.template = template;
    }

    String template() {
        return template;
    }
}
