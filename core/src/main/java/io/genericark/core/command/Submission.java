package io.genericark.core.command;

/**
 * A command on its way through the log.
 *
 * @param by the node or the administrator that submitted it
 * @param atMillis the submitter's wall clock, for people only; nothing is decided by it
 */
public record Submission(Command command, String by, long atMillis) {}
