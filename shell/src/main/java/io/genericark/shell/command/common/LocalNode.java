package io.genericark.shell.command.common;

import io.genericark.config.ArkConfig;
import io.genericark.config.ConfigFile;
import io.genericark.config.ConfigRefusedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** What the disk says about the node of this machine, for commands that also work on a machine without one. */
public final class LocalNode {
    private LocalNode() {}

    /** Whether there are signs of a node, running or not: its socket, its run directory, or the usual configuration. */
    public static boolean exists(Ark ark) {
        var socket = ark.node().socket();
        return Stream.of(socket, socket.resolveSibling("kit-host"), NodeConfigFile.USUAL)
                .anyMatch(file -> !Files.notExists(file));
    }

    /** The local node's configuration. Empty if there is none, or, with a warning, if it cannot be read. */
    public static Optional<ArkConfig> config(Ark ark, Path file) {
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(ConfigFile.load(file).config());
        } catch (ConfigRefusedException e) {
            ark.printErr("warning: {} cannot be read, so the default directories are used", file);
            return Optional.empty();
        }
    }
}
