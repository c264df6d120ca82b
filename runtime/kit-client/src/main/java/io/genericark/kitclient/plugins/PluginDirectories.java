package io.genericark.kitclient.plugins;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Where the kit jars of a node are.
 *
 * @param installed the jars that users have installed, for this node alone; need not exist
 * @param program the jars that came with the program, which other nodes may share and the next version replaces; empty when all jars are in
 *     {@code installed}
 * @param signatures empty when jars need no signature
 */
public record PluginDirectories(
        Path installed, Optional<Path> program, Optional<SignaturePolicy> signatures, Loading loading) {

    /** Whether the code of each jar is searched for mistakes, which takes time. */
    public enum Loading {
        PLAIN,
        INSPECTED
    }

    public PluginDirectories {
        installed = installed.toAbsolutePath().normalize();
        program = program.map(directory -> directory.toAbsolutePath().normalize());
    }

    /** Creates the directories for jars that are loaded without being inspected for mistakes. */
    public PluginDirectories(Path installed, Optional<Path> program, Optional<SignaturePolicy> signatures) {
        this(installed, program, signatures, Loading.PLAIN);
    }

    /** Creates the directories for jars that need no signature. */
    public PluginDirectories(Path installed, Optional<Path> program) {
        this(installed, program, Optional.empty());
    }

    /** One directory with all jars. */
    public static PluginDirectories only(Path directory) {
        return new PluginDirectories(directory, Optional.empty());
    }
}
