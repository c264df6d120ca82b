/**
 * What ark does for a kit that declares its type: it starts, stops and restarts a daemon, ends what a remove has left, and names a
 * declaration that the facts contradict. It learns nothing, and reads no source text. Read
 * {@link io.genericark.kithost.supervision.Supervision} first, and then {@code DaemonSupervision}. Uses the package {@code calls}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kithost.supervision;
