package io.genericark.node.store;

import static io.genericark.consensus.Trio.LIMIT;
import static org.awaitility.Awaitility.await;

import io.genericark.consensus.ConsensusSettings;
import io.genericark.consensus.PassiveVoter;
import io.genericark.consensus.Relay;
import io.genericark.consensus.Trio;
import io.genericark.core.NodeId;
import io.genericark.core.state.StoreVote;
import io.genericark.store.ObjectInMemory;
import io.genericark.store.StoreAnswer;
import io.genericark.store.voter.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Two peers in this process, and an object in memory as their third voter. The test does what the nodes' core does with its vote. */
final class Duo implements AutoCloseable {
    private static final UUID STORE = new UUID(7, 7);

    private final ObjectInMemory object = new ObjectInMemory();
    private final Map<PeerId, ObjectInMemory.Connection> paths = new HashMap<>();
    private final Map<PeerId, StoreSession> sessions = new HashMap<>();
    private final List<Relay> links;
    private final Trio peers;
    private boolean hasObject;

    private Duo(Path root, int snapshotEvery) throws IOException {
        peers = Trio.ofTwo(root, snapshotEvery, this::withStore);
        links = peers.ids().stream().map(peers::relayTo).toList();
    }

    /** Starts both peers, and waits until one leads and the object has followed it once. */
    static Duo started(Path root, int snapshotEvery) throws Exception {
        Duo duo = new Duo(root, snapshotEvery);
        duo.make();
        duo.peers.startAll();
        PeerId leader = duo.peers.leader();
        await().atMost(LIMIT).until(() -> duo.hasFollowed(leader));
        return duo;
    }

    /** Starts both peers without a shared object, so that nothing else votes. */
    static Duo withoutObject(Path root, int snapshotEvery) throws Exception {
        Duo duo = new Duo(root, snapshotEvery);
        duo.peers.startAll();
        return duo;
    }

    private void make() throws Exception {
        try (StoreSession founder = newSession(peers.ids().getFirst())) {
            ask(founder.create(1));
        }
        hasObject = true;
    }

    /** Makes the object a voter while both peers run. */
    void addObject() throws Exception {
        make();
        for (PeerId peer : peers.ids()) {
            sessions.put(peer, newSession(peer));
            peers.peer(peer).use(session(peer).voter());
        }
        addObjectAgain();
    }

    /** Makes an object that the peers know already a voter again, and waits until it has followed. */
    void addObjectAgain() throws Exception {
        PeerId leader = peers.leader();
        peers.peer(leader).voters().changePassive(Set.of(PassiveVoter.named(STORE)), () -> {});

        await().atMost(LIMIT).until(() -> hasFollowed(leader));
    }

    /** Makes the object's next catch-up due, as when its interval at rest is over. */
    void makeCatchUpDue(PeerId leader) {
        ((StoreVoter) session(leader).voter()).catchUpSoon();
    }

    long lastEntry(PeerId leader) {
        return session(leader).lastEntry();
    }

    void removeObject() throws Exception {
        peers.peer(peers.leader()).voters().changePassive(Set.of(), () -> {});
    }

    private boolean hasFollowed(PeerId leader) {
        return peers.peer(leader).view().peers().stream()
                .anyMatch(progress ->
                        progress.peer().equals(session(leader).voter().id()) && progress.committed() >= 0);
    }

    private ConsensusSettings withStore(ConsensusSettings settings) {
        if (!hasObject) {
            return settings;
        }
        StoreSession session = newSession(settings.self());
        sessions.put(settings.self(), session);
        return settings.with(session.voter());
    }

    private StoreSession newSession(PeerId self) {
        StoreSettings store = new StoreSettings(
                STORE,
                new NodeId(self.value()),
                Duration.ofSeconds(10),
                Duration.ofSeconds(3),
                Duration.ofMillis(50),
                Duration.ofMinutes(10));
        return new StoreSession(path(self), peers.keys(self), store, System::nanoTime, confirmed -> {});
    }

    /** All traffic between the peers takes so long from now on. */
    void slowDown(Duration delay) {
        links.forEach(link -> link.delayBy(delay));
    }

    void cut() {
        links.forEach(Relay::cut);
    }

    void repair() {
        links.forEach(Relay::repair);
    }

    Trio peers() {
        return peers;
    }

    ObjectInMemory object() {
        return object;
    }

    ObjectInMemory.Connection path(PeerId peer) {
        return paths.computeIfAbsent(peer, id -> object.connect());
    }

    PeerId other(PeerId peer) {
        return peers.ids().stream()
                .filter(each -> !each.equals(peer))
                .findFirst()
                .orElseThrow();
    }

    private StoreSession session(PeerId peer) {
        return Objects.requireNonNull(sessions.get(peer));
    }

    void stop(PeerId peer) throws IOException {
        peers.stop(peer);
        session(peer).close();
    }

    /** What a node does that suspects the other one. */
    void takeVote(PeerId peer) {
        await().atMost(LIMIT).until(() -> write(peer, new NodeId(peer.value())));
    }

    /** What a node does when the other one is back. */
    void giveVoteBack(PeerId peer) {
        await().atMost(LIMIT).until(() -> write(peer, null));
    }

    private boolean write(PeerId by, @Nullable NodeId of) throws Exception {
        if (!(ask(session(by).read()) instanceof StoreAnswer.Seen seen)) {
            return false;
        }
        StoreVote before = seen.vote();
        long number = of == null ? before.number() : before.number() + 1;
        StoreVote vote = new StoreVote(of, number, of != null && before.of() == null, before.votersVersion(), 0);
        return ask(session(by).write(seen.writes(), vote)) instanceof StoreAnswer.Written;
    }

    private StoreAnswer ask(CompletableFuture<StoreAnswer> answer) throws Exception {
        return answer.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        sessions.values().forEach(StoreSession::close);
        peers.close();
        links.forEach(Relay::close);
    }
}
