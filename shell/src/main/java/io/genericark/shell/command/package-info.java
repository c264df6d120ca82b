/**
 * The grammar. {@link ArkCommandLine} builds it from the packages below this one, one for each noun. A command is a
 * small class, or a method of the class of its group: it reads the cluster, asks pure functions of {@code view} and
 * {@code rehearsal}, and prints.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.command;
