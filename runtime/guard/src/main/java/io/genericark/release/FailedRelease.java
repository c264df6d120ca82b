package io.genericark.release;

/**
 * Something that a release could not end.
 *
 * @param tag the resource; {@link #OF_THE_NODE} when it belongs to none, or to an unknown one
 */
public record FailedRelease(String tag, String why) {
    public static final String OF_THE_NODE = "";

    /** The failure as a sentence for people. */
    public String sentence() {
        return tag.isEmpty() ? why : tag + ": " + why;
    }
}
