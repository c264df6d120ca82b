package io.genericark.testbed;

import io.genericark.audit.AuditTrail;
import io.genericark.codec.StateDigest;
import io.genericark.consensus.ConsensusListener;
import io.genericark.consensus.ConsensusSettings;
import io.genericark.consensus.RatisConsensus;
import io.genericark.core.state.ClusterState;
import io.genericark.history.HistoryFiles;
import io.genericark.keys.ClusterKey;
import io.genericark.keys.ClusterKeys;
import io.genericark.node.common.ReplicatedState;
import io.genericark.store.voter.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Opens a state directory as its node does at a start, but in this process and without peers. That changes the directory. */
final class StoredNode {
    private static final List<String> NODES = List.of("node-a", "node-b", "node-c");
    private static final int FIRST_PORT = 29_900;

    /** So that it starts no election, and stays as it was stored. */
    private static final Duration NEVER = Duration.ofHours(1);

    private StoredNode() {}

    /**
     * One line that tells how much the directory holds, with a checksum of the state.
     *
     * @param directory {@code state-a} for node-a, and so on
     * @param address of the loopback interface, to listen on
     */
    static String summary(Path directory, String address)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        var state = replay(directory, address);
        var files = new HistoryFiles(directory.resolve("history"));
        var history = files.find(_ -> true, UnaryOperator.identity(), Integer.MAX_VALUE);
        return "level %d, index %d, state %s, %d operations, %d gaps, %s, %d requests"
                .formatted(
                        state.formatLevel(),
                        state.index(),
                        StateDigest.of(state),
                        history.operations().size(),
                        history.gaps().size(),
                        files.checkpoint().isPresent() ? "checkpoint" : "no checkpoint",
                        new AuditTrail(directory.resolve("audit"))
                                .since(0, 10_000)
                                .size());
    }

    private static ClusterState replay(Path directory, String address)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        var replayed = new CompletableFuture<ClusterState>();
        var machine = new ReplicatedState();
        machine.onStateAfterReplay(replayed::complete);
        var listener = new ConsensusListener() {
            @Override
            public void leaderChanged(PeerId leader) {
                failed("it has heard of the leader " + leader);
            }

            @Override
            public void failed(String reason) {
                replayed.completeExceptionally(new IOException(reason));
            }
        };
        try (var _ = RatisConsensus.start(settings(directory, address), machine, listener)) {
            return replayed.get(2, TimeUnit.MINUTES);
        }
    }

    private static ConsensusSettings settings(Path directory, String address) throws IOException {
        var log = directory.resolve("log");
        try (var groups = Files.newDirectoryStream(log, Files::isDirectory)) {
            return new ConsensusSettings(
                    "stored",
                    UUID.fromString(String.valueOf(groups.iterator().next().getFileName())),
                    ConsensusSettings.Entry.VOTER,
                    new PeerId(String.valueOf(directory.getFileName()).replace("state-", "node-")),
                    IntStream.range(0, NODES.size())
                            .mapToObj(i ->
                                    new ConsensusSettings.Peer(new PeerId(NODES.get(i)), address, FIRST_PORT + i, 0))
                            .toList(),
                    log,
                    NEVER,
                    NEVER.multipliedBy(2),
                    Integer.MAX_VALUE,
                    Duration.ofSeconds(1),
                    ClusterKeys.of(ClusterKey.of(UUID.randomUUID().toString())));
        }
    }
}
