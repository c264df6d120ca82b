package io.genericark.shell.command.common;

import io.genericark.shell.session.CommandFailure;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Finds the configuration of this machine's node, for commands that read its files and also work while it is stopped. */
public final class NodeConfigFile {
    static final Path USUAL = Path.of("/etc/ark/ark.conf");

    private NodeConfigFile() {}

    /** The given file, or else that of the node that answers, or else the usual one. */
    public static Path of(Ark ark, @Nullable Path given) {
        if (given != null) {
            return given;
        }
        try {
            var file = ark.node().configuration().file();
            return file.isEmpty() ? USUAL : Path.of(file);
        } catch (CommandFailure noNodeAnswers) {
            return USUAL;
        }
    }
}
