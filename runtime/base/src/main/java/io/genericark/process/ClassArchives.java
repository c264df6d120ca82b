package io.genericark.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The class-data archives of an installation: one for each kind of our JVMs, so that a start loads prepared classes instead of parsing
 * jars. The build records which classes each kind loads, and the script {@code make-archives} makes the archives on the machine.
 *
 * <p>An archive is optional. Without one, or if Java, the class path or a jar (size or time) has changed since, the JVM reads the jars, and
 * with these options it does so silently.
 */
public final class ClassArchives {

    /** Where the launcher says that the program is. */
    private static final String PROGRAM = "ark.dist";

    /** Set to {@value #RECORD} in a JVM whose children record their classes if they have no archive. */
    private static final String MODE = "ark.class-archives";

    private static final String RECORD = "record";

    /** An archive that does not fit is no error: the jars are read. */
    private static final String SILENT = "-Xlog:cds*=off:stderr";

    private ClassArchives() {}

    /** The kinds of our JVMs. */
    public enum Role {
        AGENT,
        GUARD,
        KIT_HOST,
        /** A kit-host that runs only programs: without the script engines and the AWS SDK. */
        KIT_HOST_SMALL,
        SHELL,
        DEMO;

        /** The name of the role in files and for {@code make-archives}. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** The archive's place in an installation. */
        public Path file(Path program) {
            return program.resolve("cds").resolve(word() + ".jsa");
        }

        /** The directory in which each process of the training writes the list of its classes. */
        public Path recordings(Path program) {
            return program.resolve("cds").resolve(word() + ".recorded");
        }
    }

    /** The installation of this JVM, if the launcher has named it. */
    public static Optional<Path> program() {
        return Optional.ofNullable(System.getProperty(PROGRAM)).map(Path::of);
    }

    /** Whether this JVM is part of the training that records the classes. */
    public static boolean isRecording() {
        return RECORD.equals(System.getProperty(MODE));
    }

    /**
     * The JVM options with which this JVM starts another one of the same installation; none when there is no archive. They must follow
     * other {@code -Xlog} options.
     */
    public static List<String> options(Role role) {
        return options(role, System.getProperty(PROGRAM), System.getProperty(MODE));
    }

    /** The JVM options of a role, as {@link #options(Role)} gives them, for the installation in this directory. */
    public static List<String> options(Role role, Path program) {
        return options(role, program.toString(), System.getProperty(MODE));
    }

    static List<String> options(Role role, @Nullable String program, @Nullable String mode) {
        if (program == null) {
            return List.of();
        }
        Path archive = role.file(Path.of(program));
        if (Files.isReadable(archive)) {
            return List.of("-XX:SharedArchiveFile=" + archive, SILENT);
        }
        return RECORD.equals(mode)
                ? List.of(
                        "-XX:DumpLoadedClassList="
                                + role.recordings(Path.of(program)).resolve("%p"),
                        "-D" + MODE + "=" + RECORD)
                : List.of();
    }
}
