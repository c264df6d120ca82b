package io.genericark.testbed;

import io.genericark.core.NodeId;
import java.io.IOException;
import java.util.Map;

/**
 * What a production site adds to a database: a hardened set-up, programs outside the cluster that connect to it, and data of every type.
 * Settings that a server needs at its start are written by its {@link DatabaseServers}. Closing the site ends its programs.
 */
interface DatabaseSite extends AutoCloseable {
    /** Applies the policies that need a running database. Called once, when all copies follow and the table of numbers exists. */
    void harden(NodeId primary) throws IOException, InterruptedException;

    /** Starts the neighbours, such as an outside replica, or points them at this primary. Called before each fault. */
    void connectNeighbours(NodeId primary) throws IOException, InterruptedException;

    /** Creates tables with every type of column, unless they exist, and changes their rows. Called before each fault. */
    void writeEveryType(NodeId primary, int round) throws IOException, InterruptedException;

    /** A checksum for each table or sequence. They are equal on all copies once nothing writes. */
    Map<String, String> checksums(NodeId node) throws IOException, InterruptedException;

    @Override
    void close() throws IOException;
}
