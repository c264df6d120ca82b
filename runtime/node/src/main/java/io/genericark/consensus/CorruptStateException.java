package io.genericark.consensus;

import java.io.IOException;
import java.nio.file.Path;

/** The peer's files cannot be trusted; it must not vote with them, and nothing in them was changed. */
public final class CorruptStateException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Path file;

    CorruptStateException(Path file, String what, Path directory) {
        super(file + ": " + what + ". " + advice(directory));
        this.file = file;
    }

    /** The file that is damaged or missing. */
    public Path file() {
        return file;
    }

    private static String advice(Path directory) {
        return "This node does not start, because a voter with lost state could undo the cluster's decisions. "
                + "Next: (1) if the disk is faulty, replace it; "
                + "(2) keep the directory: mv " + directory + " " + directory + ".damaged; "
                + "(3) start this node again while a majority of the others is running: they remove it from the voters,"
                + " add it again and send it what it lacks. "
                + "If several voters are damaged, restore their directories from backups of the same moment instead.";
    }
}
