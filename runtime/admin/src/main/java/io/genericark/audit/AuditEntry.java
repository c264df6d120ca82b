package io.genericark.audit;

/**
 * A request for a change.
 *
 * @param index the log index of its command; 0 when it did not reach the log of the cluster
 * @param node the node that was asked
 * @param by who asked; see {@link Requester}
 * @param request what for, in words
 * @param answer what was done, or why not
 */
public record AuditEntry(
        long index, long atMillis, String node, String by, String request, Result result, String answer) {
    /** The result of an audited request. */
    public enum Result {
        DONE,
        /** Nothing was done; the answer says why. */
        REFUSED,
        /** The user was not permitted to make the request; nothing was done. */
        NOT_PERMITTED,
        /** The request may have been carried out, or may be carried out later. */
        UNKNOWN
    }
}
