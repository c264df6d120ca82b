package io.genericark.core.resource;

/**
 * The notes of a node about quickChecks that did not show whether a resource is in service. The log has notes as text, so such a note is
 * recognized by how it begins.
 */
public final class InconclusiveCheck {
    private static final String UNKNOWN = "the last quickCheck was inconclusive: ";
    private static final String UNANSWERED = "no answer to quickCheck";

    private InconclusiveCheck() {}

    /** The check could not be made. */
    public static String unknown(String why) {
        return UNKNOWN + why;
    }

    /** The service did not answer. {@code more} continues the sentence. */
    public static String unanswered(String more) {
        return UNANSWERED + more;
    }

    /** True when both notes are about such checks: nothing has been known of the resource since the first one. */
    public static boolean isStill(ResourceStatus before, String note) {
        return isNoted(before.note()) && isNoted(note);
    }

    private static boolean isNoted(String note) {
        return isUnknown(note) || isUnanswered(note);
    }

    /** True for the note of a check that could not be made. */
    public static boolean isUnknown(String note) {
        return note.startsWith(UNKNOWN);
    }

    static boolean isUnanswered(String note) {
        return note.startsWith(UNANSWERED);
    }
}
