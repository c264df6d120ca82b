package io.genericark.manual;

import io.genericark.admin.AdminAccess;
import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.AdminServer;
import io.genericark.admin.AdminService;
import io.genericark.api.Traceable;
import io.genericark.core.ClusterEvent;
import io.genericark.logging.LogLine;
import io.genericark.shell.session.Time;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.event.Level;

/**
 * Simulated nodes behind the real admin sockets of node-c, one for each role. The README of the situations lists the steps. Each snapshot
 * lets a little time pass, unless a test holds the clock. Thread-safe.
 */
public final class ServedCluster implements AdminService, Time, AutoCloseable {
    private static final String NODE = "node-c";
    private static final long MILLIS_PER_SNAPSHOT = 100;

    private final Reader reader;
    private final Path socket;
    private final AdminServer server;
    private boolean isHeld;

    public ServedCluster(Path directory, String steps) throws IOException {
        reader = new Reader("", new Terminal(Map.of("LANG", "C"), directory), directory, Topology.AS_WRITTEN);
        reader.play(steps);
        socket = directory.resolve("admin.sock");
        var group = Optional.of(Files.readAttributes(directory, PosixFileAttributes.class)
                .group()
                .getName());
        server = AdminServer.start(new AdminAccess(socket, Optional.empty(), group, group), this);
    }

    public Path socket() {
        return socket;
    }

    public synchronized void play(String steps) {
        isHeld = false;
        reader.play(steps);
    }

    /** Plays the steps, and stops the clock until the next ones, so that a passing state stays. */
    public synchronized void playAndHold(String steps) {
        reader.play(steps);
        isHeld = true;
    }

    /** What a command line prints on node-c. */
    public synchronized String type(String line) {
        return reader.type(NODE, line);
    }

    @Override
    public synchronized AdminReply answer(AdminRequest request, String by) {
        var cluster = reader.cluster();
        if (request instanceof AdminRequest.GetSnapshot && !isHeld) {
            cluster.pause(MILLIS_PER_SNAPSHOT);
        }
        return switch (request) {
            case AdminRequest.Logs _ -> log(cluster.node(NODE).state().events());
            case AdminRequest.DaemonOutput _ -> new AdminReply.LogLines(List.of(), false, 0);
            case AdminRequest.Inspect inspect when inspect.inspection() == AdminRequest.Inspection.TRACE -> routes();
            default -> new SimulatedAdmin(cluster, cluster.node(NODE), List.of()).ask(request);
        };
    }

    /** All events, as a real node gives them for a cluster with one service. */
    private static AdminReply log(List<ClusterEvent> events) {
        var lines = events.stream()
                .map(each -> new LogLine(each.index(), each.atMillis(), Level.INFO, LogLine.EVENT, each.text(), ""))
                .toList();
        return new AdminReply.LogLines(lines, false, lines.getLast().number());
    }

    /** A route stays as it is when the machine at its end dies. */
    private static AdminReply routes() {
        var hops = List.of(new Traceable.Hop("rtb-1", "eni-1", ""));
        var trace = new Traceable.Trace("10.0.1.0/24", hops, Traceable.Verdict.REACHES_ANOTHER, "");
        return new AdminReply.Inspected("OK", "", List.of(), List.of(), List.of(trace));
    }

    @Override
    public synchronized int formatLevel() {
        return reader.cluster().node(NODE).state().formatLevel();
    }

    @Override
    public Subscription watch(long afterIndex, Consumer<List<ClusterEvent>> listener) {
        throw new UnsupportedOperationException("the simulated nodes send no events");
    }

    @Override
    public synchronized long nowMillis() {
        return reader.cluster().nowMillis();
    }

    @Override
    public synchronized void pause(long millis) {
        reader.cluster().pause(millis);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
