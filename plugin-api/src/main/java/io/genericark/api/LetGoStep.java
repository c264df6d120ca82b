package io.genericark.api;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A release step: a short command that the guard runs when this node has lost its right to act. It runs without a shell, as the
 * runtime's user, with a small fixed environment. It must be repeatable, must not need the network, and should finish within
 * 100 milliseconds; it is killed when the release time is used up.
 *
 * <p>Processes started by a kit need no step: the guard finds them by a mark in their environment and kills them first.
 *
 * @param command the program (absolute path) and its arguments, such as
 *     {@code /sbin/ip addr del 10.0.0.7/32 dev eth0}
 */
public record LetGoStep(List<String> command) {
    /** Matches the beginning of an absolute path on Linux, on a drive of Windows, or on a share. */
    private static final Pattern ABSOLUTE = Pattern.compile("/|[A-Za-z]:[\\\\/]|\\\\\\\\");

    /**
     * Validates and copies.
     *
     * @throws IllegalArgumentException if the program is missing or not an absolute path
     */
    public LetGoStep {
        command = List.copyOf(command);
        if (command.isEmpty() || !ABSOLUTE.matcher(command.getFirst()).lookingAt()) {
            throw new IllegalArgumentException(
                    "a let-go step starts with the absolute path of a program, is " + command);
        }
    }

    /**
     * Creates a step.
     *
     * @param command the program (absolute path) and its arguments
     * @return the step
     */
    public static LetGoStep of(String... command) {
        return new LetGoStep(List.of(command));
    }
}
