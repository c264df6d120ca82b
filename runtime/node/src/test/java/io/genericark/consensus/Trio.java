package io.genericark.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.api.FreePort;
import io.genericark.keys.ClusterKey;
import io.genericark.keys.ClusterKeys;
import io.genericark.store.voter.PeerId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionTimeoutException;

/** Peers in this process, three as a rule, each with a directory, a {@link Journal} and the reasons for which it failed. */
public final class Trio implements AutoCloseable {
    public static final Duration LIMIT = Duration.ofSeconds(60);
    static final ClusterKey KEY = ClusterKey.of("the key of the three peers in this test");

    /**
     * A group id for this trio alone: addresses are looked up by group, so what is left of an earlier test's peers would
     * otherwise reach these.
     */
    private final UUID group = UUID.randomUUID();

    private final Path root;
    private List<ConsensusSettings.Peer> peers;
    private final int snapshotEvery;
    private final Map<PeerId, ClusterKeys> keys = new LinkedHashMap<>();
    private final Map<PeerId, Path> directories = new LinkedHashMap<>();
    private final Map<PeerId, RatisConsensus> running = new LinkedHashMap<>();
    private final Map<PeerId, Journal> journals = new LinkedHashMap<>();
    private final Map<PeerId, Relay> relays = new LinkedHashMap<>();
    private final Set<PeerId> added = new HashSet<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();

    private final UnaryOperator<ConsensusSettings> special;

    private Trio(Path root, int snapshotEvery, List<String> names, UnaryOperator<ConsensusSettings> special)
            throws IOException {
        this.root = root;
        this.snapshotEvery = snapshotEvery;
        this.peers = peers(names);
        this.special = special;
    }

    static Trio stopped(Path root, int snapshotEvery) throws IOException {
        return new Trio(root, snapshotEvery, List.of("n1", "n2", "n3"), UnaryOperator.identity());
    }

    /** A group of only two peers, whose settings {@code special} adjusts at each start. */
    public static Trio ofTwo(Path root, int snapshotEvery, UnaryOperator<ConsensusSettings> special)
            throws IOException {
        return new Trio(root, snapshotEvery, List.of("n1", "n2"), special);
    }

    static Trio started(Path root, int snapshotEvery) throws IOException {
        Trio trio = stopped(root, snapshotEvery);
        trio.startAll();
        return trio;
    }

    private static List<ConsensusSettings.Peer> peers(List<String> names) {
        var ports = IntStream.generate(FreePort::next).distinct().iterator();
        return names.stream()
                .map(name -> new ConsensusSettings.Peer(new PeerId(name), "127.0.0.1", ports.nextInt(), 0))
                .toList();
    }

    public List<PeerId> ids() {
        return peers.stream().map(ConsensusSettings.Peer::id).toList();
    }

    /** A new peer, of which the settings of the running ones know nothing. */
    PeerId alsoOne(String name) throws IOException {
        List<ConsensusSettings.Peer> more = new ArrayList<>(peers);
        more.addAll(peers(List.of(name)));
        peers = more;
        PeerId fourth = more.getLast().id();
        forgetful(fourth);
        tellAddresses();
        return fourth;
    }

    /** The peer listens on another port from its next start on. */
    void move(PeerId peer) throws IOException {
        ConsensusSettings.Peer elsewhere = peers(List.of(peer.value())).getFirst();
        peers = peers.stream()
                .map(each -> each.id().equals(peer) ? elsewhere : each)
                .toList();
        tellAddresses();
    }

    private void tellAddresses() {
        Map<PeerId, List<InetSocketAddress>> addresses = new LinkedHashMap<>();
        peers.forEach(each ->
                addresses.put(each.id(), List.of(InetSocketAddress.createUnresolved(each.host(), each.port()))));
        reach(addresses);
    }

    /** Makes all running peers use these addresses. */
    void reach(Map<PeerId, List<InetSocketAddress>> addresses) {
        running.values().forEach(each -> each.addresses(addresses));
    }

    /** Peers that are started from now on reach this one through a relay, which the caller closes. */
    public Relay relayTo(PeerId peer) {
        Relay relay = new Relay(peers.get(ids().indexOf(peer)));
        relays.put(peer, relay);
        return relay;
    }

    private ConsensusSettings.Peer asSeenBy(PeerId self, ConsensusSettings.Peer peer) {
        Relay relay = relays.get(peer.id());
        return relay == null || peer.id().equals(self) ? peer : relay.inFrontOf(peer);
    }

    void place(PeerId peer, Path directory) {
        directories.put(peer, directory);
    }

    /** Gives the peer the highest priority, so that it leads whenever it can. */
    void prefer(PeerId peer) {
        peers = peers.stream()
                .map(each -> new ConsensusSettings.Peer(
                        each.id(), each.host(), each.port(), each.id().equals(peer) ? 1 : 0))
                .toList();
    }

    /** Makes this peer start as one that has lost its files from now on. */
    void forgetful(PeerId peer) {
        added.add(peer);
    }

    Path directory(PeerId peer) {
        return directories.getOrDefault(peer, root.resolve(peer.value()));
    }

    ConsensusSettings settings(PeerId self) {
        return new ConsensusSettings(
                "test",
                group,
                added.contains(self) ? ConsensusSettings.Entry.ADDED : ConsensusSettings.Entry.VOTER,
                self,
                peers.stream().map(peer -> asSeenBy(self, peer)).toList(),
                directory(self),
                Duration.ofMillis(500),
                Duration.ofMillis(1000),
                snapshotEvery,
                Duration.ofMillis(20),
                keys(self));
    }

    /** The cluster keys of a peer, which stand for its key file. */
    public ClusterKeys keys(PeerId peer) {
        return keys.computeIfAbsent(peer, each -> ClusterKeys.of(KEY));
    }

    /** The files of the peer: {@code current} with votes and log, {@code sm} with snapshots. */
    Path files(PeerId peer) {
        return settings(peer).groupDirectory();
    }

    public void startAll() throws IOException {
        for (PeerId peer : ids()) {
            start(peer);
        }
    }

    public RatisConsensus start(PeerId peer) throws IOException {
        Journal journal = new Journal();
        RatisConsensus consensus =
                RatisConsensus.start(special.apply(settings(peer)), journal, new ConsensusListener() {
                    @Override
                    public void leaderChanged(PeerId leader) {}

                    @Override
                    public void failed(String reason) {
                        failures.add(reason);
                    }
                });
        journals.put(peer, journal);
        running.put(peer, consensus);
        return consensus;
    }

    public void stop(PeerId peer) throws IOException {
        RatisConsensus consensus = running.remove(peer);
        if (consensus != null) {
            consensus.close();
        }
    }

    /** Concurrently, since each peer takes a second or more. */
    void stopAll() {
        List<RatisConsensus> all = List.copyOf(running.values());
        running.clear();
        CompletableFuture.allOf(all.stream()
                        .map(each -> CompletableFuture.runAsync(() -> close(each), Thread::startVirtualThread))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    private static void close(RatisConsensus peer) {
        try {
            peer.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public RatisConsensus peer(PeerId peer) {
        return Optional.ofNullable(running.get(peer)).orElseThrow();
    }

    public Journal journal(PeerId peer) {
        return Optional.ofNullable(journals.get(peer)).orElseThrow();
    }

    List<String> failures() {
        return failures;
    }

    /** Waits until one running peer leads and all running peers agree on it. */
    public PeerId leader() {
        try {
            return await().atMost(LIMIT)
                    .until(this::agreedLeader, Optional::isPresent)
                    .orElseThrow();
        } catch (ConditionTimeoutException e) {
            var views = new LinkedHashMap<PeerId, ConsensusView>();
            running.forEach((peer, consensus) -> views.put(peer, consensus.view()));
            throw new AssertionError("the peers agree on no leader: " + views + "; failures: " + failures, e);
        }
    }

    /**
     * Makes these the voters, as soon as there is a leader that can. A peer that waits to be added knows no leader.
     */
    void vote(Set<PeerId> voters) throws IOException {
        vote(voters, () -> {});
    }

    void vote(Set<PeerId> voters, Runnable appendEntry) throws IOException {
        await().atMost(LIMIT)
                .until(this::readyLeader, Optional::isPresent)
                .orElseThrow()
                .change(voters, appendEntry);
    }

    private Optional<VoterSet> readyLeader() {
        return running.values().stream()
                .map(RatisConsensus::voters)
                .filter(voters -> voters.committed().isPresent())
                .findFirst();
    }

    public PeerId follower() {
        PeerId leader = leader();
        return running.keySet().stream()
                .filter(peer -> !peer.equals(leader))
                .findFirst()
                .orElseThrow();
    }

    private Optional<PeerId> agreedLeader() {
        List<Optional<PeerId>> views = running.values().stream()
                .map(consensus -> consensus.view().leader())
                .distinct()
                .toList();
        return views.size() == 1
                ? views.getFirst()
                        .filter(leader -> running.containsKey(leader)
                                && peer(leader).view().role() == RaftRole.LEADER)
                : Optional.empty();
    }

    public String submit(PeerId by, String command) throws Exception {
        return Journal.text(
                peer(by).submit(Journal.bytes(command), LIMIT).get(LIMIT.toSeconds() * 2, TimeUnit.SECONDS));
    }

    public void submitMany(PeerId by, String prefix, int count) throws Exception {
        for (int i = 0; i < count; i++) {
            submit(by, prefix + i);
        }
    }

    public void awaitSame() {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(running.keySet().stream()
                                .map(peer -> journal(peer).commands())
                                .distinct()
                                .toList())
                        .hasSize(1));
    }

    @Override
    public void close() {
        stopAll();
    }
}
