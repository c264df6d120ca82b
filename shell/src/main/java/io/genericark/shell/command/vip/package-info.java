/**
 * The {@code vip} commands.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.command.vip;
