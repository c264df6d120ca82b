/**
 * What commands share: the root command with its options, submitting and waiting, plans, output. Read first: {@link
 * Ark}, then {@link CommandSubmitter}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.command.common;
