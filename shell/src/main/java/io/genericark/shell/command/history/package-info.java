/**
 * The commands that show what has happened: history, events, audit, logs, reports.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.command.history;
