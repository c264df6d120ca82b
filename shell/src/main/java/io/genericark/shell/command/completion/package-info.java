/**
 * The names that Tab offers.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.command.completion;
