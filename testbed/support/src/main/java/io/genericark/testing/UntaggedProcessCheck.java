package io.genericark.testing;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a unit test of level 1 that starts a process. The build registers it at that level. It acts only in CI: whether code starts a
 * program may depend on what is installed, and that must not fail the build of a user.
 */
public final class UntaggedProcessCheck implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {

    /** {@link ProcessBuilder#start} logs each process here. */
    private static final Logger STARTS = Logger.getLogger(ProcessBuilder.class.getName());

    private static final Queue<String> STARTED = new ConcurrentLinkedQueue<>();

    @Override
    public void beforeAll(ExtensionContext context) {
        if (Prerequisites.areMandatory()) {
            STARTS.setLevel(Level.FINE);
            STARTS.setFilter(start -> {
                STARTED.add(String.valueOf(start.getMessage()));
                return false;
            });
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        assertNoneStarted();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        assertNoneStarted();
    }

    private static void assertNoneStarted() {
        String first = STARTED.peek();
        STARTED.clear();
        if (first != null) {
            throw new AssertionError(
                    "a test of level 1 has started a process (" + first + "). Next: give it @Tag(\"ci\")");
        }
    }
}
