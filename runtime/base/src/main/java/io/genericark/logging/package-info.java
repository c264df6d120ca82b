/**
 * The log of a node: one line for each fact, to wherever the configuration says, and never more than a disk and a reader can take.
 *
 * <p>{@link io.genericark.logging.LogWriter} stands behind all loggers. It asks {@code LineLimit} which lines are written, and hands them on a
 * thread of its own to {@link io.genericark.logging.LogOutput}s and to {@link io.genericark.logging.RecentLines}, which {@code ark logs}
 * reads. {@link io.genericark.logging.RotatingFile} is a file of bounded size, {@link io.genericark.logging.LineFormats} is what a line
 * looks like. {@link io.genericark.logging.ChildLog} is the log of a kit-host, which the node passes on.
 * {@link io.genericark.logging.OutputFiles} has what a daemon prints.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.logging;
