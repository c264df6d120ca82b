/**
 * Help, manual pages, and suggestions for a line that the grammar does not accept. All of it is derived from the grammar; read {@link
 * io.genericark.shell.command.help.CommandHelp} first.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.command.help;
