package io.genericark.durable;

import io.genericark.process.SystemErrors;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/** A record that could not be made durable; the one written before is still in place. */
public final class StateWriteException extends DurableException {
    private static final long serialVersionUID = 1;

    StateWriteException(Path directory, Path file, IOException cause) {
        super(directory, message(directory, file, cause), cause);
    }

    private static String message(Path directory, Path file, IOException cause) {
        String what = "Cannot write " + file.getFileName() + " in state directory " + directory + ": ";
        String kept = " The previous content is unchanged. ";
        if (SystemErrors.isDiskFull(cause)) {
            return what + "its disk is full (" + free(directory) + ")." + kept
                    + "Free space there, then start the node again.";
        }
        return what + cause + "." + kept + "Check the disk, its mount (read-only?) and the directory's permissions.";
    }

    private static String free(Path directory) {
        try {
            FileStore store = Files.getFileStore(directory);
            return store.getUsableSpace() + " bytes free on " + store;
        } catch (IOException e) {
            return "free space unknown";
        }
    }
}
