package io.genericark.kithost.child;

import io.genericark.process.FileAccess;
import java.io.IOException;
import java.nio.file.Path;

/** Directories that other users cannot read: scripts print secrets, and release steps contain arguments. */
public final class PrivateDirectory {

    private PrivateDirectory() {}

    /** Creates the directory if it is missing, and removes the permissions of other users. */
    public static Path make(Path directory) throws IOException {
        return make(directory, "rwx------");
    }

    /** Like {@link #make}, but other users can open files whose names they know: kits run programs as other users. */
    public static Path makePassable(Path directory) throws IOException {
        return make(directory, "rwx--x--x");
    }

    private static Path make(Path directory, String mode) throws IOException {
        FileAccess.CURRENT.createDirectories(directory, mode);
        FileAccess.CURRENT.setMode(directory, mode);
        return directory;
    }
}
