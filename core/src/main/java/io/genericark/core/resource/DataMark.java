package io.genericark.core.resource;

import io.genericark.core.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The mark that the last owner of a resource has left in its data directory. The kit-host refuses a start on data without it.
 *
 * @param text only the kit-host interprets it
 * @param mountPoint of the file system on which that owner had the directory
 * @param acceptedOn the node whose data an operator has chosen instead, until the resource has started on it
 */
public record DataMark(
        String text, String mountPoint, @Nullable NodeId acceptedOn) {}
