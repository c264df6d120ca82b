package io.genericark.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/**
 * What a test needs of the machine. Without it the test is skipped with the reason; with {@code ARK_REQUIRE_SERVICES=1}, as in CI, it
 * fails.
 */
public final class Prerequisites {

    private Prerequisites() {}

    /** A program on the {@code PATH}, and the Debian package that has it. */
    public static void requireProgram(String name, String debianPackage) {
        boolean found = Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, name)));
        require(found, name + " is not on the PATH; apt-get install " + debianPackage);
    }

    /** A program or other file at a fixed place, and the Debian package that has it. */
    public static void requireFile(Path file, String debianPackage) {
        require(Files.exists(file), file + " is missing; apt-get install " + debianPackage);
    }

    public static void requireRoot() {
        try {
            require(Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0), "only root can run this test");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Anything else. {@code reason} says what is missing if the condition is false. */
    public static void require(boolean condition, String reason) {
        if (!condition && areMandatory()) {
            Assertions.fail(reason + " (ARK_REQUIRE_SERVICES=1 forbids skipping this test)");
        }
        Assumptions.assumeTrue(condition, reason);
    }

    static boolean areMandatory() {
        return "1".equals(System.getenv("ARK_REQUIRE_SERVICES"));
    }
}
