/**
 * Parses and prints the {@code name=value} words of commands: policies, timing, fencing. Read first: {@link
 * PolicyTable}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.command.syntax;
