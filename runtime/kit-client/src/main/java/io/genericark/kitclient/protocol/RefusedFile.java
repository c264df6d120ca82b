package io.genericark.kitclient.protocol;

import java.io.File;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A file that looks like a kit and cannot be used.
 *
 * @param file its path
 * @param reason why, and what to do
 * @param unmet the ids of the plugins that a jar needs and cannot use
 */
public record RefusedFile(String file, String reason, Cause cause, List<String> unmet) {
    /** Whether the file itself is at fault. */
    public enum Cause {
        FAULTY,
        /** Loading has timed out: the machine may be busy, or the file may never end. */
        TIMED_OUT,
        /** The interpreter is still starting, as on a very busy machine. Nothing is known against the file. */
        PYTHON_STARTING
    }

    private static final Pattern KIT = Pattern.compile("(-\\d.*)?\\.(jar|zip)$|\\.(js|mjs|py|sh|cmd)$");

    public RefusedFile {
        unmet = List.copyOf(unmet);
    }

    public RefusedFile(String file, String reason) {
        this(file, reason, Cause.FAULTY, List.of());
    }

    /** The name of the kit that the file was probably meant to be. A jar usually adds a version: {@code disk-mount-1.0.jar}. */
    public String kit() {
        return KIT.matcher(file.substring(file.lastIndexOf(File.separatorChar) + 1))
                .replaceFirst(""); // not every name is a valid Path
    }

    /** Whether the kit-host will try to load the file again shortly. */
    public boolean willBeRetried() {
        return cause != Cause.FAULTY;
    }
}
