/**
 * The commands that define resources, and those that start, stop and move them.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.command.resource;
