package io.genericark.kithost.tracking;

/**
 * What has become of the processes of a resource on this node. Pure.
 *
 * <pre>
 *              a restore begins   a start leaves some   healthy with some   healthy without any
 * UNRECORDED   NONE               STARTED               SERVING             NONE
 * NONE         NONE               STARTED               (not looked for)    NONE
 * EARLIER      EARLIER            STARTED               SERVING             NONE
 * STARTED      EARLIER            STARTED               SERVING             NONE
 * SERVING      EARLIER            STARTED               SERVING             OUTLIVED
 * OUTLIVED     NONE               STARTED               (not looked for)    OUTLIVED
 * </pre>
 */
enum ProcessHistory {
    /** An earlier version of ark may have started it. */
    UNRECORDED,
    NONE,
    /** An earlier run had processes, so those of this one may have ended before they were seen. */
    EARLIER,
    /** They may be the service, or mere helpers of its start. */
    STARTED,
    SERVING,
    OUTLIVED;

    /** Only a start creates processes, so a check need not search in vain. */
    boolean mayHaveAny() {
        return this != NONE && this != OUTLIVED;
    }

    ProcessHistory restoring() {
        return this == EARLIER || this == STARTED || this == SERVING ? EARLIER : NONE;
    }

    ProcessHistory healthyWithoutAny() {
        return this == SERVING || this == OUTLIVED ? OUTLIVED : NONE;
    }
}
