package io.genericark.manual;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.scenario.RunningScenario;
import io.genericark.shell.session.Time;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** The nodes of a golden scenario with what they do around their cores, and the clock of the commands. Time passes only on request. */
final class SimulatedCluster implements Time {
    static final String OPERATOR = "root";

    private static final Instant START = Instant.parse("2027-03-01T09:00:00Z");
    private static final long TICK_MILLIS = 20;
    private static final List<KitInfo> SHIPPED = KitCatalogue.shipped();

    final RunningScenario scenario;

    private final SortedMap<NodeId, SimulatedNode> nodes = new TreeMap<>();
    private final Map<Tag, SimulatedDatabase> databases = new TreeMap<>();
    private final Map<String, KitInfo> pushed = new TreeMap<>();
    private final TreeMap<Long, List<Runnable>> agenda = new TreeMap<>();

    /**
     * Starts the nodes.
     *
     * @param nodesLine the line {@code nodes ...} of a golden scenario
     */
    SimulatedCluster(String name, String store, String nodesLine, Path directory) {
        scenario = new RunningScenario(
                new RunningScenario.Names(name, store, OPERATOR, Pages.VERSION), START.toEpochMilli());
        scenario.storeFailsWith(Diagnostic.error(
                Message.of("{} cannot be read", store),
                Message.of("no connection (java.net.SocketTimeoutException: Connect timed out)"),
                Message.of("give this node a way to S3: a gateway endpoint in its VPC, a NAT gateway,"
                        + " or https_proxy in the environment of the node's service")));
        scenario.play(nodesLine);
        try {
            for (var id : scenario.nodes()) {
                nodes.put(id, new SimulatedNode(id, this, Files.createTempDirectory(directory, id.value()), SHIPPED));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Collection<SimulatedNode> nodes() {
        return nodes.values();
    }

    SimulatedNode node(String name) {
        var node = nodes.get(new NodeId(name));
        if (node == null) {
            throw new IllegalArgumentException("there is no node " + name + ", only " + nodes.keySet());
        }
        return node;
    }

    SimulatedDatabase database(Tag tag) {
        return databases.computeIfAbsent(tag, _ -> new SimulatedDatabase(scenario));
    }

    void push(KitInfo kit) {
        pushed.put(kit.descriptor().name(), kit);
    }

    /** What the last push of this kit has carried. */
    KitInfo pushed(String name) {
        return Objects.requireNonNull(pushed.get(name));
    }

    /** Schedules an action for when this time has passed, even if a command is waiting then. */
    void in(long millis, Runnable action) {
        agenda.computeIfAbsent(nowMillis() + millis, _ -> new ArrayList<>()).add(action);
    }

    /** Passes time until the condition holds, or the time is over. Returns whether it holds. */
    boolean advanceUntil(BooleanSupplier condition, long millis) {
        for (var left = millis; left > 0 && !condition.getAsBoolean(); left -= TICK_MILLIS) {
            while (!agenda.isEmpty() && agenda.firstKey() <= nowMillis()) {
                Objects.requireNonNull(agenda.remove(agenda.firstKey())).forEach(Runnable::run);
            }
            nodes.values().forEach(SimulatedNode::tick);
            scenario.advance(Math.min(left, TICK_MILLIS));
        }
        return condition.getAsBoolean();
    }

    @Override
    public long nowMillis() {
        return scenario.wallMillis();
    }

    @Override
    public ZoneId zone() {
        return ZoneId.of("UTC");
    }

    @Override
    public void pause(long millis) {
        advanceUntil(() -> false, millis);
    }

    @Override
    public void pauseUntilEvent(long afterIndex, long leastMillis, long mostMillis) {
        pause(leastMillis);
        advanceUntil(() -> scenario.state().index() > afterIndex, mostMillis - leastMillis);
    }
}
