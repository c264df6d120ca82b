/**
 * The core's values as JSON: commands for the log ({@link io.genericark.core.command.Submission}), their results
 * ({@link SubmitResult}), and snapshots of the whole {@link io.genericark.core.state.ClusterState}.
 *
 * <p>Keeps Jackson out of the core. May depend on the core only; consensus and the admin server depend on it. Read first:
 * {@link Codec}. Every command has a row in {@link CommandTable}; {@link FormatLevels} lists the properties that older nodes do not read.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.codec;
