package io.genericark.shell.command.common;

import io.genericark.process.Platform;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Finds the configuration of this machine's node, for commands that read its files and also work while it is stopped. */
public final class NodeConfigFile {
    public static final Path USUAL = Platform.CURRENT.configDirectory().resolve("ark.conf");

    private NodeConfigFile() {}

    /** The configuration file to use: the given one, or else that of the running node, or else, with a note, the default one. */
    public static Path of(Ark ark, @Nullable Path given) {
        if (given != null) {
            return given;
        }
        try {
            return Path.of(ark.node().configuration().file());
        } catch (CommandFailure e) {
            if (e.exit() == Exit.INTERRUPTED) {
                throw e;
            }
            ark.printErr("note: reading {}, because the node did not name its file: {}", USUAL, e.message());
            return USUAL;
        }
    }
}
