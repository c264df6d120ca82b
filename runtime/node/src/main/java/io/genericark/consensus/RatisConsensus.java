package io.genericark.consensus;

import io.genericark.consensus.ConsensusView.Progress;
import io.genericark.consensus.LeaderAccess.Attempt;
import io.genericark.store.voter.PeerId;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.ExitUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One peer of the group that agrees on the order of commands and applies them to a {@link ReplicatedMachine}.
 *
 * <p>Thread-safe; only {@link #start} and {@link #close} block. Futures complete on threads of the adapter, where callbacks must not block
 * either. Not restartable: after {@code close} or a failure, start a new one.
 */
public final class RatisConsensus implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RatisConsensus.class);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(10);
    private static final Duration DISCONNECT_LIMIT = Duration.ofSeconds(2);

    private final ConsensusSettings settings;
    private final DirectoryLock lock;
    private final Termination termination;
    private final RaftServer server;
    private final RaftServer.Division division;
    private final LeaderAccess access;
    private final VoterSet voters;
    private final PeerLinks links;
    private final PassiveVoters passive;
    private final PeerQueries queries;
    private final InboundConnections inbound;
    private final OutboundConnections outbound;
    private final Set<PendingSubmit> pending = ConcurrentHashMap.newKeySet();
    /** Closes the server on a thread of its own, because Ratis waits without limit for committed entries that it cannot apply. */
    private final Thread stopper =
            Thread.ofPlatform().daemon().name("ark-consensus-stop").unstarted(this::closeServer);

    private RatisConsensus(
            ConsensusSettings settings,
            DirectoryLock lock,
            Termination termination,
            RaftServer server,
            RaftServer.Division division,
            PassiveVoters passive,
            InboundConnections inbound,
            PeerQueries queries) {
        this.settings = settings;
        this.queries = queries;
        this.passive = passive;
        this.lock = lock;
        this.termination = termination;
        this.server = server;
        this.division = division;
        this.inbound = inbound;
        this.access = new LeaderAccess(server, division, settings);
        this.voters = new VoterSet(server, division, settings);
        this.links = new PeerLinks(division, access, settings);
        queries.answerAboutLinksWith(links);
        this.outbound = new OutboundConnections(server, division, access, settings);
        termination.whenEnded(this::stopAfterFailure);
    }

    /**
     * Checks the peer's files, begins to apply what it had applied before, and joins the group; does not wait for a
     * leader.
     *
     * @throws CorruptStateException when the files cannot be trusted; the message says which ones, why, and what to do
     *     next
     * @throws IOException when the directory cannot be used, or none of the addresses
     */
    public static RatisConsensus start(
            ConsensusSettings settings, ReplicatedMachine machine, ConsensusListener listener) throws IOException {
        RatisLogging.quiet();
        // Ratis would call System.exit when the address is taken. Turning that off also replaces the process's handler
        // of dead threads.
        var threadDeaths = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit();
        Thread.setDefaultUncaughtExceptionHandler(threadDeaths);
        Files.createDirectories(settings.directory());
        DirectoryLock lock = DirectoryLock.take(settings.directory());
        try {
            StorageCheck.run(settings);
            return start(
                    settings, machine, new Termination(settings, listener), new PeerFilter(listener::admits), lock);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private static RatisConsensus start(
            ConsensusSettings settings,
            ReplicatedMachine machine,
            Termination termination,
            PeerFilter filter,
            DirectoryLock lock)
            throws IOException {
        // not its own address: in a test, other peers of the same process may reach it elsewhere
        settings.peers().stream()
                .filter(peer -> !peer.id().equals(settings.self()))
                .forEach(peer -> PeerAddresses.put(
                        settings.group(),
                        peer.id(),
                        List.of(InetSocketAddress.createUnresolved(peer.host(), peer.port()))));
        RaftGroup group = RatisTuning.firstGroup(settings);
        InboundConnections inbound = new InboundConnections(settings.keys(), settings.alsoAt());
        PassiveVoters passive = new PassiveVoters();
        settings.passiveVoter().ifPresent(passive::add);
        PeerQueries queries = new PeerQueries();
        long applied = AppliedMark.read(settings.groupDirectory()).orElse(RaftLog.INVALID_LOG_INDEX);
        RaftServer server = RaftServer.newBuilder()
                .setServerId(RatisTuning.raftId(settings.self()))
                .setGroup(group)
                .setStateMachine(new MachineAdapter(machine, termination, queries, settings.snapshotEvery(), applied))
                .setProperties(RatisTuning.properties(settings))
                .setParameters(parameters(settings, passive, filter, inbound))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .build();
        try {
            server.getServerRpc().addRaftPeers(RatisTuning.peers(settings));
            server.start();
            inbound.requireListening();
            replayApplied(server.getDivision(group.getGroupId()), applied);
            return new RatisConsensus(
                    settings,
                    lock,
                    termination,
                    server,
                    server.getDivision(group.getGroupId()),
                    passive,
                    inbound,
                    queries);
        } catch (IOException | RuntimeException e) {
            termination.closing();
            server.close();
            throw e instanceof BindException unbound
                    ? unbound
                    : new IOException(
                            "Consensus could not start with the state in " + settings.directory()
                                    + Termination.because(e),
                            e);
        }
    }

    /** Restores the commit index from the last applied entry. Ratis does not store it, and would apply nothing until there is a leader. */
    private static void replayApplied(RaftServer.Division division, long applied) {
        var _ = division.getRaftLog()
                .updateCommitIndex(applied, division.getInfo().getCurrentTerm(), false);
    }

    private static Parameters parameters(
            ConsensusSettings settings, PassiveVoters passive, PeerFilter filter, InboundConnections inbound) {
        Parameters parameters = RatisTls.parameters(settings.keys(), inbound);
        PassiveRpcType.use(parameters, passive, filter);
        return parameters;
    }

    /**
     * Sends the command to the leader, here or on another peer, and returns the answer of
     * {@link ReplicatedMachine#apply}.
     *
     * <p>Retries, also after a change of leader, until there is an answer or the time is over. <b>A submission that timed out may still be
     * applied later</b>, unless the exception is {@link SubmitException.NoQuorum}. A submission is applied at most once as long as a peer
     * remembers it, which ends with a restart, an installed snapshot or after a minute. So a command must be conditional: it must carry
     * what it expects of the state (a version, an incarnation), so that a late or second application changes nothing. Concurrent
     * submissions may be applied in either order.
     *
     * @return completes exceptionally with a {@link SubmitException}
     */
    public CompletableFuture<byte[]> submit(byte[] command, Duration giveUpAfter) {
        if (command.length > RatisTuning.MAX_COMMAND_BYTES) {
            return CompletableFuture.failedFuture(new SubmitException.TooLong(
                    "it has " + command.length + " bytes; the limit is " + RatisTuning.MAX_COMMAND_BYTES));
        }
        long call = access.nextCall();
        return new PendingSubmit(() -> access.write(call, command)).begin(giveUpAfter);
    }

    /** Sets the handler for the queries that other peers {@link #ask}. The handler runs on threads of its own, and may block. */
    public void answerWith(UnaryOperator<byte[]> answers) {
        queries.answerWith(answers);
    }

    /**
     * Asks another peer, which answers by itself: no leader and no majority are needed. Blocks, but
     * for no longer than a message between peers may take.
     *
     * @throws IOException when it has not answered; the message says why
     */
    public byte[] ask(PeerId peer, byte[] query) throws IOException {
        return access.ask(RatisTuning.raftId(peer), query).toByteArray();
    }

    /** The group's voters, and how to change them; usable only while this peer leads. */
    public VoterSet voters() {
        return voters;
    }

    /** Which other nodes this peer reaches. */
    public PeerLinks links() {
        return links;
    }

    /** Whether a majority may need this peer. */
    public boolean hasVote() {
        return voters.hasVote();
    }

    /** Registers a passive voter, for use once the log names it. Every peer must do so before {@link VoterSet#changePassive}. */
    public void use(PassiveVoter voter) {
        passive.add(voter);
    }

    /**
     * Sets the addresses of peers; a connection uses the first address that answers. When a peer's first address changes, its connections
     * are reopened, because a connection over a dead network would wait for minutes.
     */
    public void addresses(Map<PeerId, List<InetSocketAddress>> peers) {
        peers.forEach((peer, addresses) -> {
            if (PeerAddresses.put(settings.group(), peer, addresses)) {
                Thread.ofVirtual()
                        .name("ark-consensus-renew")
                        .start(() -> outbound.renew(peer, peer + " is reached at " + addresses.getFirst() + " now"));
            }
        });
    }

    /**
     * Call this when the cluster keys have changed: closes connections that peers opened with a removed key, and starts to reopen this
     * node's own connections.
     */
    public void keysChanged() {
        inbound.closeUntrusted();
        Thread.ofVirtual().name("ark-consensus-renew").start(outbound::renew);
    }

    /**
     * Takes a snapshot of the applied state, from which this peer starts after a restart. Blocks.
     *
     * @throws IOException when it could not be saved in time
     */
    public void takeSnapshot() throws IOException {
        SnapshotTrigger.take(server, division.getGroup().getGroupId(), STOP_LIMIT);
    }

    /**
     * Makes another peer the leader, if this one leads. Blocks for one election timeout at most; the log takes no commands meanwhile.
     *
     * @throws IOException when that peer has not become the leader
     */
    public void transferLeadership(PeerId to) throws IOException {
        RaftClientReply reply = transfer(RatisTuning.raftId(to));
        if (!reply.isSuccess()) {
            throw new IOException(to + " has not become the leader: " + reply.getException(), reply.getException());
        }
    }

    /** Ends the leadership of this peer without naming a successor. Blocks like {@link #transferLeadership}. */
    public void stepDown() throws IOException {
        RaftClientReply reply = transfer(null);
        if (!reply.isSuccess()) {
            throw new IOException(reply.getException());
        }
    }

    private RaftClientReply transfer(@Nullable RaftPeerId to) throws IOException {
        return server.transferLeadership(new TransferLeadershipRequest(
                ClientId.randomId(),
                division.getId(),
                division.getGroup().getGroupId(),
                CallId.getAndIncrement(),
                to,
                settings.electionTimeoutMax().toMillis()));
    }

    /** The entries that this peer knows to be committed and has not yet applied. */
    public long backlog() {
        RaftLog log = division.getRaftLog();
        return Math.max(0, log.getLastCommittedIndex() - division.getInfo().getLastAppliedIndex());
    }

    /**
     * Applies the commands that this peer's log has after an index to another machine, whether they are committed or not. Blocks.
     *
     * @return the last index of the log
     */
    public long applyTail(long after, ReplicatedMachine copy) throws IOException {
        RaftLog log = division.getRaftLog();
        long last = log.getNextIndex() - 1;
        for (long index = Math.max(after + 1, log.getStartIndex()); index <= last; index++) {
            LogEntryProto entry = log.get(index);
            if (entry != null && entry.hasStateMachineLogEntry()) {
                var _ = copy.apply(
                        index, entry.getStateMachineLogEntry().getLogData().toByteArray());
            }
        }
        return last;
    }

    /** The addresses at which this peer does not listen yet, each with the reason. They are retried every second. */
    public SortedMap<String, String> unboundAddresses() {
        return inbound.unbound();
    }

    /** This peer's current view of consensus: its role, the leader, the term, and how far each peer has committed. */
    public ConsensusView view() {
        DivisionInfo info = division.getInfo();
        List<Progress> progress = division.getCommitInfos().stream()
                .map(commit ->
                        new Progress(new PeerId(commit.getServer().getId().toStringUtf8()), commit.getCommitIndex()))
                .toList();
        return new ConsensusView(
                role(info),
                access.leader().map(RaftPeerId::toString).map(PeerId::new),
                info.getCurrentTerm(),
                info.getLastAppliedIndex(),
                division.getRaftLog().getLastCommittedIndex(),
                progress);
    }

    /** Ratis' division, for tests that act as another peer. */
    RaftServer.Division division() {
        return division;
    }

    private RaftRole role(DivisionInfo info) {
        if (termination.hasEnded() || !info.isAlive()) {
            return RaftRole.STOPPED;
        }
        if (info.isLeader()) {
            return RaftRole.LEADER;
        }
        return info.isCandidate() ? RaftRole.CANDIDATE : RaftRole.FOLLOWER;
    }

    /** Stops this peer; open requests end with {@link SubmitException.Stopped}. Repeatable, takes 10 s at most. */
    @Override
    public void close() throws IOException {
        termination.closing();
        failPending();
        beginStop();
        try (lock;
                access) {
            if (!stopper.join(STOP_LIMIT)) {
                LOG.warn("Consensus on {} did not stop within {}; continuing without it", settings.self(), STOP_LIMIT);
                closeConnections();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Closes the connections of a server that did not stop. Peers would keep them, and never reach the next server in this process.
     */
    private void closeConnections() throws InterruptedException {
        Thread rpc = Thread.ofPlatform().daemon().name("ark-consensus-hang-up").start(() -> {
            try {
                server.getServerRpc().close();
            } catch (IOException e) {
                LOG.warn("The connections of consensus on {} could not be closed", settings.self(), e);
            }
        });
        if (!rpc.join(DISCONNECT_LIMIT)) {
            LOG.warn("Peers still have connections to the stopped consensus on {}", settings.self());
        }
    }

    /**
     * Stops the server. A leader that cannot write its log would keep sending heartbeats, and the others could not replace it.
     */
    private void stopAfterFailure() {
        failPending();
        beginStop();
    }

    private synchronized void beginStop() {
        if (stopper.getState() == Thread.State.NEW) {
            stopper.start();
        }
    }

    private void closeServer() {
        try {
            server.close();
        } catch (IOException e) {
            LOG.warn("Consensus on {} could not be closed properly", settings.self(), e);
        }
    }

    private void failPending() {
        pending.forEach(PendingSubmit::stop);
    }

    /** One request until its answer or its deadline, on a virtual thread of its own. */
    private final class PendingSubmit {
        private final Supplier<Attempt> attempt;
        private final CompletableFuture<byte[]> answer = new CompletableFuture<>();
        private volatile boolean mayBeAccepted;
        private volatile boolean inFlight;
        private volatile String lastFailure = "no answer yet";

        PendingSubmit(Supplier<Attempt> attempt) {
            this.attempt = attempt;
        }

        CompletableFuture<byte[]> begin(Duration giveUpAfter) {
            pending.add(this);
            if (termination.hasEnded()) {
                stop();
            }
            CompletableFuture.delayedExecutor(giveUpAfter.toNanos(), TimeUnit.NANOSECONDS)
                    .execute(() -> answer.completeExceptionally(timedOut(giveUpAfter)));
            Thread.ofVirtual().name("ark-consensus-submit").start(this::retry);
            return answer;
        }

        private void retry() {
            try {
                while (!answer.isDone()) {
                    if (!attemptOnce()) {
                        Thread.sleep(settings.retryEvery());
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                stop();
            } finally {
                pending.remove(this);
            }
        }

        void stop() {
            answer.completeExceptionally(new SubmitException.Stopped(termination.reason()));
        }

        private boolean attemptOnce() {
            inFlight = true;
            Attempt outcome = attempt.get();
            switch (outcome) {
                case Attempt.Answered answered ->
                    answer.complete(answered.answer().toByteArray());
                case Attempt.NotAccepted refused -> lastFailure = refused.why();
                case Attempt.Unknown unknown -> {
                    mayBeAccepted = true;
                    lastFailure = unknown.why();
                }
            }
            inFlight = false;
            return answer.isDone();
        }

        private SubmitException timedOut(Duration after) {
            int voters = Math.max(1, division.getRaftConf().getCurrentPeers().size());
            String text = "gave up after " + after.toMillis() + " ms: " + lastFailure + " (" + (voters / 2 + 1) + " of "
                    + voters + " voters must reach each other)";
            return mayBeAccepted || inFlight
                    ? new SubmitException.Indeterminate(text + "; the command may still be applied")
                    : new SubmitException.NoQuorum(text + "; the command was not applied");
        }
    }
}
