package io.genericark.api;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when an action fails. Its {@link Kind} tells the runtime what to do next; its message tells the operator what happened,
 * why, and what to do.
 */
public final class KitException extends Exception {

    private static final long serialVersionUID = 1L;

    private final Kind kind;
    private final String what;
    private final String why;
    private final String next;

    /** What the caller may do next. */
    public enum Kind {
        /** Nothing was changed, and a later attempt may succeed (throttled, connection refused): retry. */
        TRANSIENT,
        /** Something was sent and its outcome is unknown (timeout, lost reply): check first. */
        INDETERMINATE,
        /** The action will fail again until something changes (permission, configuration, closed gate), so it is not retried. */
        DENIED,
        /** The kit, or what it manages, is broken; local recovery or failover may help. */
        BROKEN,
        /**
         * For {@code restore} and {@code recover}: the kit has verified that nothing of the resource runs on this node, because
         * something it needs is missing or wrong, such as a program that is not installed. It will fail again until that is fixed,
         * and there is nothing to remove or release. Use it only after checking; otherwise use {@link #DENIED}.
         */
        NOT_STARTED
    }

    /**
     * Creates an exception from the three parts of its message.
     *
     * @param kind what the caller may do next
     * @param what what failed, such as {@code route 10.0.0.7/32 in rtb-1 was not replaced}
     * @param why the cause; empty if unknown
     * @param next what the operator should do; empty if nothing
     */
    public KitException(Kind kind, String what, String why, String next) {
        this(kind, what, why, next, null);
    }

    /**
     * Creates an exception from the three parts of its message and its cause.
     *
     * @param kind what the caller may do next
     * @param what what failed
     * @param why the cause; empty if unknown
     * @param next what the operator should do; empty if nothing
     * @param cause the underlying exception, for the log
     */
    public KitException(Kind kind, String what, String why, String next, @Nullable Throwable cause) {
        super(sentence(what, why, next), cause);
        this.kind = kind;
        this.what = what;
        this.why = why;
        this.next = next;
    }

    /**
     * What the caller may do next.
     *
     * @return the kind
     */
    public Kind kind() {
        return kind;
    }

    /**
     * What failed.
     *
     * @return a short clause
     */
    public String what() {
        return what;
    }

    /**
     * Why it failed.
     *
     * @return a short clause; empty if unknown
     */
    public String why() {
        return why;
    }

    /**
     * What the operator should do.
     *
     * @return a short clause; empty if there is nothing to do
     */
    public String next() {
        return next;
    }

    private static String sentence(String what, String why, String next) {
        String happened = why.isEmpty() ? what : what + ": " + why;
        return next.isEmpty() ? happened : happened + ". Next: " + next;
    }
}
