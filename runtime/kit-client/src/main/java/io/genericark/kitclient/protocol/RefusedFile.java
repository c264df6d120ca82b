package io.genericark.kitclient.protocol;

/**
 * A file that looks like a kit and cannot be used.
 *
 * @param file its path
 * @param reason why, and what to do
 */
public record RefusedFile(String file, String reason) {
    /** Part of the reason while the interpreter is still starting, as on a very busy machine. */
    public static final String PYTHON_NOT_STARTED = "Python did not start";

    /** True when nothing is known against the file itself: the kit-host loads it again shortly. */
    public boolean waitsForPython() {
        return reason.contains(PYTHON_NOT_STARTED);
    }
}
