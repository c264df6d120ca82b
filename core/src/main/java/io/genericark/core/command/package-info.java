/**
 * The entries of the replicated log, and their results. Read first: {@link Command}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.command;
