/**
 * The syntax of command lines, in scripts and in the shell: {@link io.genericark.shell.line.ScriptLines} finds the commands of a script,
 * {@link io.genericark.shell.line.Words} splits one into words, and {@link io.genericark.text.WrittenCommand} writes words so that
 * they are read back as they were. Pure, except that a script is read while it runs.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.line;
