/**
 * The {@code node} commands.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.command.node;
