package io.genericark.kitclient.protocol;

/**
 * A mark that an owner has left in a data directory, and that is on the disk.
 *
 * @param mountPoint of the file system on which that owner had the directory
 */
public record WrittenMark(String text, String mountPoint) {}
