package io.genericark.testbed;

import io.genericark.core.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The database servers of some nodes, seen from outside. Closing it kills them. */
interface DatabaseServers extends AutoCloseable {
    int port(NodeId node);

    Path data(NodeId node);

    /** A new and empty database, as the package makes one. */
    void initialise(NodeId node) throws IOException, InterruptedException;

    /** The table of numbers. */
    void createTable(NodeId primary) throws IOException, InterruptedException;

    /** Tries once, as a client that knows all servers. Returns whether the insert was acknowledged. */
    boolean insert(int number) throws IOException, InterruptedException;

    /** The numbers that a server has. */
    Set<Integer> rows(NodeId node) throws IOException, InterruptedException;

    /** Whether the servers say that these standbys get the writes of this primary. */
    boolean isStreaming(NodeId primary, Set<NodeId> standbys) throws IOException, InterruptedException;

    /** What an administrator or a cron job does on a standby. */
    void doRoutineWork(NodeId node) throws IOException, InterruptedException;

    /** Closes the present log file, so that it reaches the archive. */
    void archive(NodeId primary) throws IOException, InterruptedException;

    /** Takes a backup that nothing restores. */
    void backUp(NodeId node) throws IOException, InterruptedException;

    /** Makes a standby receive writes without applying them, until the result is closed. */
    AutoCloseable holdReplay(NodeId node) throws IOException, InterruptedException;

    /** The process ids of a node's server; empty if it does not run. */
    List<Long> processes(NodeId node) throws IOException;

    void kill(NodeId node) throws IOException;

    /** The log of a node's server, as the server has written it. */
    String log(NodeId node);

    @Override
    void close() throws IOException;
}
