/**
 * The {@code kit} and {@code plugin} commands.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.command.kit;
