package io.genericark.kitclient.protocol;

import io.genericark.api.KitException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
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
        String path = Objects.requireNonNullElse(System.getenv("PATH"), "");
        return Arrays.stream(path.split(File.pathSeparator))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, "python3"))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("this file needs python3, which is not in PATH;"
                        + " install it, or copy GraalPy's jars to lib"));
    }

    /**
     * Returns the answer of prelude.py, unless it is an error.
     *
     * @throws KitException that error
     */
    public static String withoutError(String answer) throws KitException {
        JsonNode error = JSON.readTree(answer).path("error");
        if (error.isObject()) {
            throw new KitException(
                    KitException.Kind.valueOf(error.path("kind").asString()),
                    error.path("message").asString(),
                    error.path("place").asString(),
                    "");
        }
        return answer;
    }
}
