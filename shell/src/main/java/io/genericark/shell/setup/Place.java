package io.genericark.shell.setup;

import io.genericark.config.Hocon;
import io.genericark.core.Message;
import io.genericark.process.Platform;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Where the files of a node are. */
public record Place(Path directory, Kind kind) {
    /** The system-wide place that an installed node uses. */
    public static final Place MACHINE = new Place(Platform.CURRENT.configDirectory(), Kind.MACHINE);

    /** The longest path of a socket in bytes: with the NUL at its end, it must fit into {@code sun_path}. */
    private static final int LONGEST_SOCKET = 107;

    private static final String OF_READERS = ".ro";

    /** Whose files they are. */
    public enum Kind {
        /** The machine's own place: state, sockets and scripts are in their usual directories. */
        MACHINE,
        /** A place that any user can set up: everything is below one directory. */
        DIRECTORY
    }

    /**
     * Everything below one directory.
     *
     * @throws CommandFailure when its path is too long for a socket
     */
    public static Place below(Path directory) {
        var place = new Place(directory.toAbsolutePath().normalize(), Kind.DIRECTORY);
        var socket = place.socket() + OF_READERS;
        if (!Platform.isWindows() && socket.getBytes(StandardCharsets.UTF_8).length > LONGEST_SOCKET) {
            throw Exit.USAGE.failure(
                    "the path of {} is too long: the node's socket would be {}, and {} characters is the most"
                            + " that Linux allows. Next: choose a directory with a shorter path",
                    place.directory(),
                    socket,
                    LONGEST_SOCKET);
        }
        return place;
    }

    public Path config() {
        return directory.resolve("ark.conf");
    }

    public Path keyFile() {
        return directory.resolve("cluster.key");
    }

    public Path secretsDir() {
        return directory.resolve("secrets");
    }

    /** The file with which the other nodes join. */
    public Path joinFile() {
        return directory.resolve("join.conf");
    }

    /** The admin socket of a node below one directory. An installed machine uses the default socket instead. */
    public Path socket() {
        return directory.resolve("run").resolve("admin.sock");
    }

    /** Refuses a place where this user cannot write, before any question. */
    public void requireWritable() {
        var existing = directory;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            throw Exit.NOT_PERMITTED.failure(
                    "you may not write to {}. Next: {}",
                    existing,
                    Message.of(
                            kind != Kind.MACHINE
                                    ? "choose another directory"
                                    : Platform.isWindows()
                                            ? "run ark init as an administrator"
                                            : "sudo ark init; or, for a node of your own: ark init --directory DIR"));
        }
    }

    /** The lines that name places, as far as they are not the defaults. */
    String settings() {
        return switch (kind) {
            case MACHINE ->
                "ark.scripts-dir = "
                        + Hocon.text(Platform.CURRENT
                                .stateDirectory()
                                .resolve("scripts")
                                .toString()) + "\n";
            case DIRECTORY -> """
                ark.cluster.key-file = cluster.key
                ark.node { state-dir = state, run-dir = run }
                ark.kits.secrets-dir = secrets
                """;
        };
    }
}
