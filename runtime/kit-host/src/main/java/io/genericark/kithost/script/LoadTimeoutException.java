package io.genericark.kithost.script;

/** Loading a file timed out. The file may still be valid: perhaps the machine is busy. */
final class LoadTimeoutException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    LoadTimeoutException(String message, Throwable cause) {
        super(message, cause);
    }
}
