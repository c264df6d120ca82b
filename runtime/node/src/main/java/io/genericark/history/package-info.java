/**
 * The operations of the cluster on this node's disk: months of them, in files of bounded number and size.
 *
 * <p>{@link io.genericark.history.HistoryRecorder} follows the log and writes on a thread of its own, so that a slow or full disk delays
 * nothing. {@link io.genericark.history.HistoryFiles} are the files, {@link io.genericark.history.HistoryJson} their format. What an
 * operation is, is decided in {@link io.genericark.core.history}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.history;
