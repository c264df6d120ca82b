package io.genericark.kitclient.protocol;

/**
 * The policy {@code probe} of a resource. The core's {@code Probe} has the same kinds, and explains them.
 *
 * @param target HOST:PORT, a URL, or a line for the shell
 */
public record ProbeFacts(Kind kind, String target) {

    /** How the service is asked. */
    public enum Kind {
        TCP,
        HTTP,
        COMMAND
    }
}
