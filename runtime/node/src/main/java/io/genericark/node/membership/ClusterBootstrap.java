package io.genericark.node.membership;

import io.genericark.admin.AdminReply;
import io.genericark.consensus.ConsensusSettings;
import io.genericark.consensus.PassiveVoter;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeChange;
import io.genericark.durable.Formation;
import io.genericark.durable.FormationFile;
import io.genericark.durable.LogOwnership;
import io.genericark.heartbeat.Datagram.Hello;
import io.genericark.heartbeat.Datagram.Standing;
import io.genericark.node.common.ConsensusLog;
import io.genericark.node.common.MemberAddresses;
import io.genericark.node.common.NodeExit;
import io.genericark.node.common.NodeProblems;
import io.genericark.node.common.NodeSettings;
import io.genericark.node.common.ReplicatedState;
import io.genericark.node.divergence.DivergenceMonitor;
import io.genericark.process.Threads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds this node's consensus log: joins an existing one, or forms a new one together with all other nodes. Nodes greet each other as long
 * as they run, so that a lost disk or an old copy of one is noticed at any time.
 *
 * <p>May be called by any thread; all work is done on one thread of its own.
 */
public final class ClusterBootstrap implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterBootstrap.class);
    private static final long EVERY_MILLIS = 200;
    private static final long WHEN_FORMED_MILLIS = 1_000;
    /** How long a start waits to hear its peers. Running ones answer within milliseconds; missing ones must not delay a restart. */
    private static final long PEERS_KNOWN_WITHIN_MILLIS = 500;

    private final NodeSettings settings;
    private final SortedSet<NodeId> founders;
    private final OwnIncarnations incarnations;
    private final FormationFile file;
    private final Surroundings surroundings;
    private final PeerHellos hellos = new PeerHellos();
    private final SavedAddresses addresses = new SavedAddresses(Thread::startVirtualThread);
    private final VoterRepair repair;
    private final HelloSender helloSender;
    private final FirstCommand firstCommand;
    private final Optional<FoundingStore> founding;
    private Optional<Diagnostic> mismatch = Optional.empty();
    private final CountDownLatch peersKnown = new CountDownLatch(1);
    private final ScheduledExecutorService timer = Threads.timer("forming");
    private volatile LogOwnership own;
    private volatile boolean hasProblems;
    private volatile Optional<Diagnostic> removal = Optional.empty();
    private boolean isStarted;

    /** The state directory names another log than {@link #own}, and the node is about to start again. */
    private boolean replaced;
    /** The last step of a node change that was seen. Only the thread that applies the log uses it. */
    private NodeChange.@Nullable Step lastStep;

    /**
     * What the bootstrap uses.
     *
     * @param begin joins consensus; blocks
     * @param end stops this node
     */
    public record Surroundings(
            ReplicatedState replicatedState,
            ConsensusLog log,
            NodeStore store,
            OwnAddress address,
            DivergenceMonitor divergence,
            PeerVersions versions,
            NodeProblems problems,
            LongSupplier bootNanos,
            Beginning begin,
            BiConsumer<NodeExit.Kind, String> end) {}

    /** Joins the consensus on one log. */
    public interface Beginning {
        void begin(UUID formation, LogOwnership own) throws IOException;
    }

    ClusterBootstrap(NodeSettings settings, OwnIncarnations incarnations, FormationFile file, Surroundings surroundings)
            throws IOException {
        this.settings = settings;
        this.founders = new TreeSet<>(settings.members().keySet());
        this.incarnations = incarnations;
        this.file = file;
        this.surroundings = surroundings;
        repair = new VoterRepair(surroundings.log(), this::passSoon);
        this.own = read();
        if (!own.hasLog() || (founders.size() == 1 && own.store() == null)) {
            surroundings.address().confirm();
        }
        this.helloSender =
                new HelloSender(settings, incarnations, surroundings.replicatedState(), surroundings.log(), repair);
        this.firstCommand = new FirstCommand(
                settings, surroundings.replicatedState(), surroundings.log(), surroundings.versions(), timer);
        this.founding = settings.store()
                .map(address -> new FoundingStore(
                        settings.self(),
                        founders,
                        () -> NodeStore.open(address, settings),
                        settings.keys(),
                        surroundings.bootNanos(),
                        Thread::startVirtualThread));
    }

    /** The cluster's name for deriving a formation. It differs with a store, so that nodes with and without one never share a log. */
    private String founded() {
        return settings.cluster() + (founding.isPresent() ? " with a store" : "");
    }

    private LogOwnership read() throws IOException {
        return file.read(ConsensusSettings.groupNamed(settings.cluster()));
    }

    /**
     * Starts with this node's log, if it has one, after giving peers time to report that it is an old copy; then runs on its own thread.
     */
    void start(BiConsumer<String, Hello> paths) throws IOException {
        timer.execute(() -> {
            helloSender.over(paths);
            helloSender.greet(own, heard());
        });
        if (inTurn(() -> own.hasLog()) && founders.size() > 1) {
            awaitPeers();
        }
        inTurn(() -> {
            begin();
            isStarted = true;
            return own;
        });
        timer.execute(this::passAndAgain);
    }

    private void awaitPeers() {
        try {
            if (!peersKnown.await(PEERS_KNOWN_WITHIN_MILLIS, TimeUnit.MILLISECONDS)) {
                LOG.info("no peer that knows the cluster has answered yet; continuing with this node's log");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private <T> T inTurn(Callable<T> work) throws IOException {
        try {
            return timer.submit(work).get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the node is stopping", e);
        }
    }

    private void begin() throws IOException {
        var formation = own.formation();
        surroundings.address().save();
        if (formation != null
                && surroundings.address().isConfirmed()
                && surroundings.log().consensus().isEmpty()) {
            surroundings.begin().begin(formation.id(), own);
            LOG.info("{} joined the log of formation {}", settings.self(), formation.id());
        }
    }

    /** @param isReleased whether the release at this node's start has ended */
    void watch(BooleanSupplier isReleased) {
        timer.execute(() -> helloSender.watch(isReleased));
    }

    /** Whether this node's state directory holds a log. */
    public boolean hasLog() {
        return own.hasLog();
    }

    /** Whether it reports why this node is in no cluster. */
    boolean hasProblems() {
        return hasProblems;
    }

    /** The problem of this node if an operator has removed it from the cluster. */
    Optional<Diagnostic> removal() {
        return removal;
    }

    /** Where the store of a new cluster is, until it votes or an operator chooses another. */
    public Optional<String> firstStore(ClusterState state) {
        return Optional.ofNullable(own.store())
                .filter(_ -> state.isFormed()
                        && FirstCommand.awaitsStore(state)
                        && state.reconfiguration().store() == null);
    }

    LogOwnership ownership() {
        return own;
    }

    /** A peer's hello has arrived. */
    public void hear(Hello hello) {
        timer.execute(() -> guarded(() -> {
            var hasChanged = hellos.hear(hello, surroundings.bootNanos().getAsLong());
            checkRecovery(hello);
            checkOwnCopy(hello);
            if (hello.standing() == Standing.WITH_LEADER
                    || heard().size() == members().size() - 1) {
                peersKnown.countDown();
            }
            if (hasChanged) {
                pass();
            }
        }));
    }

    /**
     * Detects an old copy: a peer knows an incarnation of this node that its state directory has no record of. Once the copy has a history
     * of its own, the majority decides which one continues.
     */
    private void checkOwnCopy(Hello hello) throws IOException {
        var known = hello.knownIncarnation();
        var formation = own.formation();
        if (incarnations.covers(known) || surroundings.divergence().isDiverged(new NodeId(hello.from()))) {
            return;
        }
        if (formation == null) {
            incarnations.writeOff(known);
        } else if (formation.id().equals(hello.formation())) {
            var why = hello.from() + " knows incarnation " + known + " of this node, but " + settings.stateDir()
                    + " has no record of it: the directory is an old copy, or another machine uses this node's name."
                    + " This node discards its log and does not vote until the others add it again";
            discardLog(why, known);
        }
    }

    /**
     * Discards this node's log if a hello shows that the cluster was recovered without it. With other old nodes or the old
     * store, that log could be a second cluster.
     */
    private void checkRecovery(Hello hello) throws IOException {
        var formation = own.formation();
        if (formation != null && formation.isSucceededBy(hello.formation())) {
            discardLog(
                    "the cluster was recovered without this node, as the log of " + hello.from()
                            + " shows. This node discards its log, and runs nothing until it is added again",
                    0);
        }
    }

    /** @param known the newest incarnation of this node that a peer knows */
    private void discardLog(String why, long known) throws IOException {
        file.forget();
        incarnations.writeOff(known);
        if (isStarted || surroundings.log().consensus().isPresent()) {
            // only the next start may join a log again, and it stops the services that were left running
            surroundings.end().accept(NodeExit.Kind.STATE_DISCARDED, why);
        } else {
            LOG.error("{}", why);
            own = read();
        }
    }

    /** Begins the next step of a node change at once: until it is done, a stopped node may count against quorum. */
    void follow(ClusterState state) {
        var change = state.reconfiguration().nodes();
        var step = change == null ? null : change.next(state);
        if (step != null && step != lastStep) {
            passSoon();
        }
        lastStep = step;
    }

    private void passSoon() {
        timer.execute(() -> guarded(this::pass));
    }

    private void passAndAgain() {
        guarded(this::pass);
        var _ = timer.schedule(
                this::passAndAgain,
                surroundings.replicatedState().state().isFormed() ? WHEN_FORMED_MILLIS : EVERY_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    private interface Step {
        void run() throws IOException;
    }

    private void guarded(Step step) {
        if (replaced) {
            return;
        }
        try {
            step.run();
        } catch (IOException e) {
            halt(e);
        } catch (RuntimeException e) {
            LOG.error("unexpected error; please report it with the log", e);
            halt(e);
        }
    }

    private void halt(Exception cause) {
        surroundings
                .end()
                .accept(NodeExit.Kind.HALTED, "this node cannot join the cluster's log: " + cause.getMessage());
    }

    private void pass() throws IOException {
        helloSender.greet(own, heardFromAll());
        var formation = own.formation();
        if (formation == null) {
            var entrance = Bootstrap.entrance(founded(), settings.self(), own.nonce(), founders, heard());
            if (entrance.isPresent() && mayEnter(entrance.get())) {
                enter(entrance.get());
            }
        } else if (surroundings.log().consensus().isPresent()) {
            var store = Optional.ofNullable(own.store());
            if (store.isEmpty()
                    || StoreChanger.hasFollowed(surroundings.log().view(), PassiveVoter.named(formation.id()))) {
                firstCommand.pass(formation.founders().size(), founders.size(), store);
            }
            surroundings.log().consensus().ifPresent(c -> {
                var state = surroundings.replicatedState().state();
                surroundings.store().follow(c, state, surroundings.log()::propose);
                addresses.pass(c::takeSnapshot, state);
                var group = NodeChanger.consensusGroup(state);
                repair.pass(c, formation.id(), group, heard(), g -> helloSender.isLost(formation, g));
                c.voters()
                        .committed()
                        .flatMap(voters -> NodeChanger.next(state, voters, following()))
                        .ifPresent(surroundings.log()::propose);
                StoreChanger.voters(state, formation.id()).ifPresent(wanted -> repair.passStore(c, wanted));
                StoreChanger.next(state, surroundings.log().view()).ifPresent(surroundings.log()::propose);
            });
            recordStore(surroundings.replicatedState().state());
        } else if (isStarted) {
            begin(); // once its address is confirmed
        }
        var problems = problems();
        hasProblems = !problems.isEmpty();
        surroundings.problems().report("formation", problems);
    }

    private Set<NodeId> following() {
        return heard().entrySet().stream()
                .filter(each -> each.getValue().standing() == Standing.WITH_LEADER)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Records on disk which store votes now, because at its next start this node needs that store before it can read the log. */
    private void recordStore(ClusterState state) throws IOException {
        var next = NodeStore.recorded(own, state);
        if (!next.equals(own)) {
            own = file.changeStore(next);
        }
    }

    /** Whether this node may enter the offered log. In a cluster with a store, both founders must have found the store first. */
    private boolean mayEnter(Bootstrap.Entrance entrance) {
        if (founding.isEmpty()) {
            return true;
        }
        if (!Bootstrap.isInvited(own.nonce(), heard())) {
            return founding.get().isFound(entrance.formation().id());
        }
        var isOther = entrance.entry() == LogOwnership.Entry.FOUNDER
                && entrance.formation().founders().isEmpty();
        mismatch = isOther ? Optional.of(founding.get().withoutStore()) : Optional.empty();
        return !isOther;
    }

    private void enter(Bootstrap.Entrance entrance) throws IOException {
        var before = settings.store()
                .map(address -> own.withStore(address.location()))
                .orElse(own);
        own = file.enter(before, entrance.formation(), entrance.entry());
        if (entrance.entry() == LogOwnership.Entry.FOUNDER) {
            helloSender.greet(own, heard());
        }
        begin();
        // the leader now starts to add this node, and would lose seconds if the log were not open yet
        helloSender.greet(own, heard());
    }

    /** Forms a new cluster of the nodes that are running and empty, whatever state the others have. Blocks. */
    public AdminReply formNew(String by) throws IOException {
        return inTurn(() -> {
            var refusal = Bootstrap.refusal(settings.self(), helloSender.standing(own), founders, heard());
            if (refusal.isPresent()) {
                return new AdminReply.Failed(AdminReply.Failure.REFUSED, refusal.get());
            }
            if (founding.isPresent()) {
                return new AdminReply.Failed(
                        AdminReply.Failure.REFUSED,
                        Message.of(
                                "a cluster with a store forms automatically as soon as both nodes have found the store. Next: ark status"));
            }
            LOG.warn("{} is forming a new cluster; the state of the old one is lost", by);
            enter(Bootstrap.founded(settings.cluster(), settings.self(), own.nonce(), founders, heard()));
            return new AdminReply.ClusterFormed("forming a new cluster. Next: ark status");
        });
    }

    /** Writes the log that succeeds a formation, and returns the new formation. */
    interface Succession {
        Formation stage(Formation old) throws IOException;
    }

    /** Gives the state directory another log, and has the node start again with it. Blocks. */
    void replaceLog(String why, Succession succession) throws IOException {
        inTurn(() -> {
            if (!replaced) {
                file.replace(succession.stage(Objects.requireNonNull(own.formation(), "only a log can be replaced")));
                replaced = true;
                surroundings.end().accept(NodeExit.Kind.STATE_DISCARDED, why);
            }
            return own;
        });
    }

    /** The hellos of all nodes that are running. Blocks. */
    Collection<Hello> peers() throws IOException {
        return inTurn(() -> heardFromAll().values());
    }

    /** The hellos that count: once this node is a member, only those of members. It hears others too, but only answers them. */
    private SortedMap<NodeId, Hello> heard() {
        var heard = heardFromAll();
        if (surroundings.replicatedState().state().nodes().containsKey(settings.self())) {
            heard.keySet().retainAll(members());
        }
        return heard;
    }

    private SortedMap<NodeId, Hello> heardFromAll() {
        return hellos.valid(surroundings.bootNanos().getAsLong());
    }

    /** The members according to the cluster's state, or according to the configuration until that state is known. */
    private SortedSet<NodeId> members() {
        var state = surroundings.replicatedState().state();
        return state.isFormed() ? MemberAddresses.members(state) : founders;
    }

    private List<Diagnostic> problems() {
        var formation = own.formation();
        var found = new FormationProblems(
                settings.self(),
                formation == null ? Hello.NONE : formation.id(),
                helloSender.standing(own),
                members(),
                heard(),
                own.store() == null ? 0 : 1);
        removal = found.removal(removal);
        var all = new ArrayList<>(removal.isPresent() ? removal.stream().toList() : found.all());
        if (formation == null && all.isEmpty()) {
            founding.ifPresent(store -> all.addAll(mismatch.isPresent() ? List.of(mismatch.get()) : store.problems()));
        }
        return all;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
