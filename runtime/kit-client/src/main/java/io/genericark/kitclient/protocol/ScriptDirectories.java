package io.genericark.kitclient.protocol;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * Where the script kits of a node are. Neither directory need exist.
 *
 * @param own the node's scripts directory, whose kits override shipped ones
 * @param shipped the kits that came with the program, which the next version replaces
 * @param wanted the kits or files to load, for a trial; empty for all
 */
public record ScriptDirectories(Path own, Optional<Path> shipped, Set<String> wanted) {

    public ScriptDirectories {
        wanted = Set.copyOf(wanted);
    }

    /** Creates the directories with all their kits included. */
    public ScriptDirectories(Path own, Optional<Path> shipped) {
        this(own, shipped, Set.of());
    }

    /** One directory with all script kits. */
    public static ScriptDirectories only(Path directory) {
        return new ScriptDirectories(directory, Optional.empty());
    }

    /** A node's own directory together with the shipped kits of this program, unless both are the same directory. */
    public static ScriptDirectories withShipped(Path own) {
        return new ScriptDirectories(own, ofThisProgram().filter(shipped -> !isSame(shipped, own)));
    }

    /** The kits that came with this program; empty unless the launcher has started it. */
    public static Optional<Path> ofThisProgram() {
        return Optional.ofNullable(System.getProperty("ark.home"))
                .map(home -> Path.of(home, "scripts").toAbsolutePath().normalize());
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException oneIsMissing) {
            return false;
        }
    }
}
