package io.genericark.core.resource;

/**
 * How a drill or a check asks the service, as a client would.
 *
 * @param target HOST:PORT, a URL, or a line for the shell
 */
public record Probe(Kind kind, String target) {
    public static final Probe NONE = new Probe(Kind.NONE, "");

    /** What counts as an answer. */
    public enum Kind {
        /** No probe: only the kit's check counts, and the outage of a drill is the cluster's own view. */
        NONE,
        /** The connection is accepted. */
        TCP,
        /** A status below 400. */
        HTTP,
        /** A command that succeeds with exit code 0. It runs as the node's user. */
        COMMAND
    }

    /** Whether it has a target exactly if it needs one, and that is one line of text. */
    public boolean isValid() {
        return exists() != target.isBlank() && target.chars().noneMatch(Character::isISOControl);
    }

    public boolean exists() {
        return kind != Kind.NONE;
    }
}
