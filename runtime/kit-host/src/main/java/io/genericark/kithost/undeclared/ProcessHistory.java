package io.genericark.kithost.undeclared;

import java.time.Duration;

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
 * OUTLIVED     NONE               STARTED               (not looked for)    OUTLIVED; in the end ESCAPED
 * ESCAPED      NONE               STARTED               (not looked for)    ESCAPED
 * </pre>
 */
enum ProcessHistory {
    /** An earlier version of ark may have started it. */
    UNRECORDED,
    NONE,
    /** An earlier run had processes, so those of this one may have ended before they were seen. */
    EARLIER,
    /** The start has left processes, which may be the service, or mere helpers of the start. */
    STARTED,
    SERVING,
    OUTLIVED,
    ESCAPED;

    /** A check of a heartbeat file stays healthy for a while after a crash. */
    private static final Duration LONGEST_LAG_OF_A_CHECK = Duration.ofMinutes(5);

    /** Whether the resource may have processes. Only a start creates them, so otherwise a check need not search. */
    boolean mayHaveAny() {
        return this != NONE && this != OUTLIVED && this != ESCAPED;
    }

    ProcessHistory restoring() {
        return this == EARLIER || this == STARTED || this == SERVING ? EARLIER : NONE;
    }

    /** @param outlivedFor how long it has been {@link #OUTLIVED} */
    ProcessHistory healthyWithoutAny(Duration outlivedFor) {
        return switch (this) {
            case UNRECORDED, NONE, EARLIER, STARTED -> NONE;
            case SERVING -> OUTLIVED;
            case OUTLIVED -> outlivedFor.compareTo(LONGEST_LAG_OF_A_CHECK) > 0 ? ESCAPED : OUTLIVED;
            case ESCAPED -> ESCAPED;
        };
    }
}
