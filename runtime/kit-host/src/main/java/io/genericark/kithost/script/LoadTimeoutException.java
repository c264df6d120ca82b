package io.genericark.kithost.script;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Loading a file timed out. The file may still be valid: perhaps the machine is busy. */
final class LoadTimeoutException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    LoadTimeoutException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Whether no Python context was ready in time, so that the file was not even read. */
    boolean waitedForPython() {
        return causes(this).anyMatch(PythonStartingException.class::isInstance);
    }

    static final class PythonStartingException extends Exception {
        private static final long serialVersionUID = 1L;

        PythonStartingException(@Nullable Throwable cause) {
            super(cause);
        }
    }

    private static Stream<Throwable> causes(Throwable thrown) {
        Throwable cause = thrown.getCause();
        return Stream.concat(Stream.of(thrown), cause == null ? Stream.empty() : causes(cause));
    }
}
