/** Checks the links and commands in the Markdown files of the repository. Starts no process. */
@NullMarked
package io.genericark.shell.manual;

import org.jspecify.annotations.NullMarked;
