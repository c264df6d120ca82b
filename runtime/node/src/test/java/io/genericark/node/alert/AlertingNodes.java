package io.genericark.node.alert;

import io.genericark.alert.Outbox;
import io.genericark.alert.Outbox.Box;
import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.heartbeat.PeerNews;
import io.genericark.node.alert.AlertMonitor.Moment;
import io.genericark.node.alert.AlertMonitor.Standing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** Three nodes that follow one log and send alerts to mail and chat, without processes and networks. */
final class AlertingNodes {
    final ThreeNodes log = new ThreeNodes();

    /** What destinations got, as {@code DESTINATION from NODE: LINE}. */
    final List<String> received = new ArrayList<>();

    /** Destinations that take nothing at the moment. */
    final Set<String> hanging = new HashSet<>();

    /** Why a node has no quorum. */
    final Map<NodeId, String> obstacles = new TreeMap<>();

    /** Why a node is about to reboot. */
    final Map<NodeId, String> reboots = new TreeMap<>();

    private final Path directory;
    private final Map<NodeId, Node> running = new TreeMap<>();
    private final Map<NodeId, String> told = new TreeMap<>();

    AlertingNodes(Path directory) throws IOException {
        this.directory = directory;
        Files.writeString(directory.resolve("alerts.conf"), """
                destinations = [
                  { type = mail, to = "ops@example.com" }
                  { type = webhook, name = chat, url = "https://chat.example.com/token" }
                ]
                """);
        for (var id : List.of(ThreeNodes.A, ThreeNodes.B, ThreeNodes.C)) {
            start(id);
        }
        ticks(1);
    }

    /** One node and its process that sends. */
    private final class Node implements PeerNews, AlertMonitor.Sending {
        private final NodeId id;
        private final Outbox outbox;
        private final AlertMonitor monitor;
        private int applied = log.commands.size();

        Node(NodeId id) {
            this.id = id;
            var own = directory.resolve(id.value());
            outbox = new Outbox(own);
            monitor = new AlertMonitor(
                    new AlertMonitor.Self("test", id, directory.resolve("alerts.conf"), directory, own), this, this);
        }

        void tick() throws IOException {
            for (; applied < log.commands.size(); applied++) {
                monitor.apply(log.commands.get(applied), log.now);
            }
            var obstacle = obstacles.getOrDefault(id, "");
            monitor.tick(new Moment(
                    log.state(),
                    obstacle.isEmpty() ? Standing.WITH_QUORUM : Standing.JOINED,
                    obstacle,
                    reboots.getOrDefault(id, ""),
                    log.now,
                    log.now));
        }

        @Override
        public void start(long now) throws IOException {
            for (var entry : outbox.list(Box.WAITING)) {
                if (!hanging.contains(entry.destination())) {
                    var alert = outbox.read(entry, Box.WAITING).orElseThrow();
                    received.add(entry.destination() + " from " + alert.node() + ": " + alert.line());
                    outbox.done(entry, Box.SENT);
                }
            }
        }

        @Override
        public boolean isRunning() {
            return false;
        }

        @Override
        public Optional<Diagnostic> problem() {
            return Optional.empty();
        }

        @Override
        public void tell(String text) {
            told.put(id, text);
        }

        @Override
        public SortedMap<String, News> ofPeers() {
            var peers = new TreeMap<String, News>();
            told.forEach((peer, text) -> {
                var incarnation =
                        Objects.requireNonNull(log.state().nodes().get(peer)).incarnation();
                if (!peer.equals(id)) {
                    peers.put(peer.value(), new News(incarnation, text));
                }
            });
            return peers;
        }

        @Override
        public UUID log() {
            return new UUID(0, 7);
        }
    }

    void start(NodeId id) {
        running.put(id, new Node(id));
    }

    void kill(NodeId id) {
        running.remove(id);
    }

    /** So many seconds, in each of which every node that runs has a round. */
    void ticks(int seconds) throws IOException {
        for (var i = 0; i < seconds; i++) {
            log.now += 1_000;
            for (var node : running.values()) {
                node.tick();
            }
        }
    }

    List<String> problems(NodeId id) {
        return Objects.requireNonNull(running.get(id)).monitor.problems().stream()
                .map(Diagnostic::sentence)
                .toList();
    }

    boolean hasTold(NodeId id, String rebootReason) {
        return Objects.requireNonNull(running.get(id)).monitor.hasTold(rebootReason);
    }

    void configure(String text) throws IOException {
        Files.writeString(directory.resolve("alerts.conf"), text);
    }
}
