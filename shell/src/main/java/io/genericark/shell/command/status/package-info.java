/**
 * The commands that show how the cluster is now, and how it would handle a failure.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.command.status;
