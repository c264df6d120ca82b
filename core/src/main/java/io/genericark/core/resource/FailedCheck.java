package io.genericark.core.resource;

/**
 * The notes of a node about quickChecks that found a resource out of service, or got no answer from it, but not yet often enough to act.
 * The log has notes as text, so such a note is recognized by how it begins.
 */
public final class FailedCheck {
    private static final String FAILED = "quickCheck failed";

    private FailedCheck() {}

    /** {@code more} continues the sentence. */
    public static String note(String more) {
        return FAILED + more;
    }

    public static boolean isNoted(String note) {
        return note.startsWith(FAILED) || InconclusiveCheck.isUnanswered(note);
    }
}
