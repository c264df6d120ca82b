/**
 * The commands for a whole cluster: {@code init}, {@code cluster}, {@code store}, {@code config} and {@code import}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.command.cluster;
