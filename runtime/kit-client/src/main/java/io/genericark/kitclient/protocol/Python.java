package io.genericark.kitclient.protocol;

import io.genericark.process.Platform;
import io.genericark.text.SourceCode;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;

/** The interpreter for Python files. */
public enum Python {
    /** GraalPy if its jars are installed, otherwise the system's. */
    AUTO,
    /** GraalPy inside the kit-host: isolated, and without start-up time per call. */
    GRAALPY,
    /** The {@code python3} in PATH, with a new process for each call. */
    SYSTEM;

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final String GRAALPY_CLASS = "com/oracle/graal/python/PythonLanguage.class";

    private static final Pattern DECLARED =
            Pattern.compile("(['\"]python['\"]\\s*:|[(,]\\s*python\\s*=)\\s*['\"]system['\"]");

    /** How a kit gets files, sockets, processes and installed packages. */
    public static final String DECLARE_SYSTEM = "add 'python': 'system' to kit";

    /** The names of all functions that a kit can have, as JSON. */
    public static final String FUNCTION_NAMES = JSON.writeValueAsString(
            KitAction.FUNCTIONS.stream().map(KitAction::word).toList());

    /**
     * Whether it is GraalPy.
     *
     * @throws IllegalArgumentException when GraalPy is configured but not installed
     */
    public boolean isGraalPy() {
        boolean there = ClassLoader.getSystemResource(GRAALPY_CLASS) != null;
        return switch (this) {
            case AUTO -> there;
            case SYSTEM -> false;
            case GRAALPY -> {
                if (!there) {
                    throw new IllegalArgumentException("ark.kits.python is graalpy, but lib has no"
                            + " python-language-*.jar; copy GraalPy's jars there, or set it to system");
                }
                yield true;
            }
        };
    }

    /**
     * The system's interpreter.
     *
     * @throws IllegalArgumentException when there is none
     */
    public static Path interpreter() {
        if (Platform.isWindows()) {
            throw new IllegalArgumentException(
                    "kits in Python are not supported on Windows; write it in JavaScript, or call python.exe from a batch file");
        }
        return installed()
                .orElseThrow(() ->
                        new IllegalArgumentException("this file needs python3, which is not in PATH; install it"));
    }

    private static Optional<Path> installed() {
        String path = Objects.requireNonNullElse(System.getenv("PATH"), "");
        return Arrays.stream(path.split(File.pathSeparator))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, "python3"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Whether the code of a kit asks for the system's interpreter. The file itself may not load on GraalPy. */
    public static boolean isSystemDeclaredIn(String text) {
        return DECLARED.matcher(SourceCode.of(SourceCode.Language.PYTHON, text).statements())
                .find();
    }
}
