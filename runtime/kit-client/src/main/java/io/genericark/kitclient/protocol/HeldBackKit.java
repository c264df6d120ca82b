package io.genericark.kitclient.protocol;

/** The warning of a resource that keeps the previous version of its kit, because the installed one would harm it. Pure. */
public final class HeldBackKit {
    private HeldBackKit() {}

    /** The beginning of the warning. */
    public static String warning(String kit) {
        return "kit " + kit + " has changed, and the previous version stays in use";
    }

    public static boolean isIn(String note, String kit) {
        return note.contains(warning(kit));
    }
}
