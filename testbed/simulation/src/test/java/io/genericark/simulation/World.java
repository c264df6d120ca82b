package io.genericark.simulation;

import io.genericark.codec.FormatLevels;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.node.LocalState;
import io.genericark.core.node.QuorumLoss;
import io.genericark.core.placement.Placement;
import io.genericark.core.state.FencingMode;
import io.genericark.core.state.FencingSettings;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeRole;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One run: a cluster under a plan. First faults occur; then everything is healed, and the cluster must settle in bounded
 * time; then it must stay as it is.
 */
final class World {
    static final long SECOND = 1_000_000_000;
    private static final long SETTLE_NANOS = 60 * SECOND;
    private static final long STAY_NANOS = 5 * SECOND;

    final Plan plan;
    final Set<Safeguard> safeguards;
    final Trace trace;
    final Chance chance;
    final Chance kitChance;
    final Chance guardChance;
    final Chance releaseChance;
    final Chance trueStateChance;
    final boolean guardsLinger;
    final Agenda agenda = new Agenda();
    final Network network;
    final SharedStore store;
    final ReplicatedLog log;
    final NarrowedPasses passes;
    final List<Invariant> invariants = Invariants.all();
    private final SortedMap<NodeId, Machine> machines = new TreeMap<>();
    final Operator operator;
    private final FaultInjector saboteur;
    final KitEditor kitEditor;
    private final Maintainer maintainer;
    private final Upgrader upgrader;
    private final TimingChanger timingChanger;
    private final PolicyChanger policyChanger;
    private final Hypervisor hypervisor;
    final Driller driller;
    final ClockSteps clockSteps;
    final Disks disks;
    final HungDisks hungDisks;
    final LastingSlowStore slowStore;
    final LastingSlowDisks slowDisks;
    private final LastingLoss lastingLoss;
    final HealthChanger health;
    final MoveFaults moves;
    final UnfinishedOperations operations;
    final Disturbances disturbances = new Disturbances(this);
    final SilentResource silent;
    final Overloads overloads;
    final Monitors monitors = new Monitors(this);
    final Client client = new Client(this);

    /** Whether lost machines are shut down, and when. */
    @Nullable
    FencingMode fencing;

    /** The nodes whose fencing settings name another machine. */
    final Set<NodeId> misaddressed = new TreeSet<>();

    /** Whether some release steps that declare a time need longer, or hang. */
    boolean stepsOverrun;

    /** Whether guards send last wills: they do not before a rolling upgrade is finished. */
    boolean wills;

    /** Whether nodes fall behind after each answer of a kit, merge what waits, and send their reports in batches. */
    boolean backlogs;

    /** Below the newest level, the run is a {@link FormatUpgrade}. */
    int firstFormatLevel = FormatLevels.NEWEST;

    /** Whether one resource has a {@link ReplicatedDisk}. */
    boolean replicated;

    /** The replicated database; null unless one resource is a {@link ReplicatedDatabase}. */
    @Nullable
    ReplicatedDatabase database;

    /** Answers all actions of kits, if there is one. */
    @Nullable
    SickService sickService;

    /** What a node does when it loses quorum, which is the same on all nodes. */
    final QuorumLoss quorumLoss;

    private boolean calm;
    /** The number of steps of all nodes. */
    long steps;

    /** The number of faults so far, without those that the plan causes all the time. */
    long strikes;

    /** The number of machines that are being shut down: this cannot be taken back. */
    int shutdowns;

    /** Covers every timing that the cluster has had. */
    Timing covering;

    /** A timing that lies within every timing that the cluster has had. */
    Timing within;

    /** The number of changes of what physically runs on which machine. */
    long changes;

    /** Whether restores and removes are often postponed. */
    boolean loadsKitsSlowly;

    /** Whether restores often give way. */
    boolean restoresGiveWay;

    /** Whether services have {@link TrueStates}. The seeds of most mutations were found without them. */
    boolean kitsMislead;

    /** Whether some of those kits declare their type, and checks tell a stopped service from a sick one. */
    boolean kitsDeclare;

    /** Whether the release steps of those kits take the whole time of a script, although no policy says so. */
    boolean stepsAreScripts;

    /** Whether nodes buffer their progress reports and align their heartbeats. */
    boolean coalesces;

    /** Whether the operator also restarts single parts, marks them as not critical, and renames services. The seeds of the mutations were found without that. */
    boolean managesParts;

    /** Whether checks find a drift now and then. */
    boolean drifts = true;

    /** Whether planned moves have their first step. The seeds of most mutations were found without it. */
    boolean preparesMoves = true;

    World(Plan plan, Set<Safeguard> safeguards, Trace trace) {
        this(plan, StorePlan.of(plan.seed()), safeguards, trace);
    }

    World(Plan plan, StorePlan storePlan, Set<Safeguard> safeguards, Trace trace) {
        this.plan = plan;
        this.safeguards = safeguards;
        this.trace = trace;
        covering = plan.timing();
        within = plan.timing();
        chance = new Chance(plan.seed());
        kitChance = new Chance(plan.seed() ^ Plan.KITS);
        guardChance = new Chance(plan.seed() ^ Plan.GUARDS);
        releaseChance = new Chance(plan.seed() ^ Plan.RELEASES);
        trueStateChance = new Chance(plan.seed() ^ Plan.TRUE_STATES);
        guardsLinger = FormerGuard.lingers(guardChance);
        network = new Network(this);
        store = new SharedStore(this, storePlan);
        log = new ReplicatedLog(this);
        passes = new NarrowedPasses(this);
        operator = new Operator(this);
        saboteur = new FaultInjector(this);
        kitEditor = new KitEditor(this);
        maintainer = new Maintainer(this, operator);
        upgrader = new Upgrader(this, operator);
        timingChanger = new TimingChanger(this, operator);
        policyChanger = new PolicyChanger(this, operator);
        driller = new Driller(this, operator);
        hypervisor = new Hypervisor(this);
        clockSteps = new ClockSteps(this);
        disks = new Disks(this);
        hungDisks = new HungDisks(this);
        slowStore = new LastingSlowStore(this);
        slowDisks = new LastingSlowDisks(this);
        lastingLoss = new LastingLoss(this);
        health = new HealthChanger(this);
        moves = new MoveFaults(this);
        operations = new UnfinishedOperations(this);
        silent = new SilentResource(this);
        overloads = new Overloads(this);
        fencing = PowerSwitch.mode(plan.seed());
        wills = new Chance(plan.seed() ^ Plan.WILLS).happens(0.6);
        backlogs = new Chance(plan.seed() ^ Plan.BACKLOGS).happens(0.5);
        replicated = ReplicatedDisk.isIn(plan.seed());
        quorumLoss = safeguards.containsAll(Safeguard.ALL) && new Chance(~plan.seed()).happens(0.2)
                ? QuorumLoss.REMOVE
                : QuorumLoss.RELEASE;
        if (isCombined()) {
            CombinedPlan.combine(this);
        }
        for (var i = 0; i < plan.nodes() + plan.spares(); i++) {
            var id = new NodeId("n" + (i + 1));
            machines.put(id, new Machine(this, id));
        }
    }

    /** Runs to the end, or to the first {@link Violation}. */
    void run() {
        form();
        saboteur.start();
        operator.start();
        kitEditor.start();
        maintainer.start();
        upgrader.start();
        timingChanger.start();
        policyChanger.start();
        driller.start();
        hypervisor.start();
        clockSteps.start();
        disks.start();
        hungDisks.start();
        health.start();
        overloads.start();
        moves.start();
        operations.start();
        new ExitingProcesses(this).start();
        RepairRequests.schedule(this);
        FormatUpgrade.schedule(this);
        ClusterStopper.schedule(this, operator);
        if (replicated && database == null) {
            new ReplicatedDisk(this).start();
        }
        new StoreFaults(this).start();
        new StoreChanger(this, operator).start();
        new MembershipChanger(this, operator).start();
        until(plan.faultsMillis() * 1_000_000);
        heal();
        if (operations.occur()) {
            AdvisedOperator.play(this);
            return;
        }
        settle();
        until(agenda.now() + STAY_NANOS);
        invariants.forEach(i -> i.ended(this));
        if (hungDisks.occur) {
            LastingHang.play(this);
            return;
        }
        if (isCombined()
                && OkSurvivesAnyLoss.play(this)) { // few runs end without a problem, so this ending comes first
            return;
        }
        driller.playOneMore();
        if (!overloads.last && (slowStore.play() || slowDisks.play() || lastingLoss.play())) {
            return;
        }
        if (overloads.last) {
            LastingOverload.play(this);
        } else if (!PlannedMoveKeepsService.play(this) && !isCombined()) {
            LastingCut.play(this);
            requireRestingVote();
        }
    }

    /** A late write of a dead process is noticed only at the next read, a minute later. */
    private void requireRestingVote() {
        var mustRest = log.newest().store() != null
                && safeguards.containsAll(Safeguard.ALL)
                && !silent.exists()
                && log.newest().voters().size() >= 2;
        if (mustRest && !await(120 * SECOND, () -> store.vote().of() == null)) {
            throw new Violation("World", agenda.now(), "the vote of the store does not come to rest: " + store.vote());
        }
    }

    private void form() {
        var members = new TreeMap<NodeId, NodeRole>();
        machines.keySet().stream().limit(plan.nodes()).forEach(id -> members.put(id, NodeRole.VOTER));
        define(members);
        operator.createHierarchies();
        if (ReplicatedDatabase.isIn(plan.seed())) {
            database = new ReplicatedDatabase(this);
            database.start();
        }
        boot(members.keySet());
    }

    /** Forms a cluster without services and fencing, in which nothing goes wrong by chance. */
    void formCalmly(SortedMap<NodeId, NodeRole> members) {
        calm = true;
        fencing = null;
        drifts = false;
        log.leadsLikeRatis = true;
        silent.none();
        passes.compareNothing();
        disturbances.noteNothing();
        define(members);
        boot(members.keySet());
    }

    private void define(SortedMap<NodeId, NodeRole> members) {
        submit(new Command.Form("simulated", plan.timing(), members, 0, firstFormatLevel));
        var storeTiming = store.plan().timing();
        if (storeTiming != null) {
            submit(new Command.AddStore("store", storeTiming));
        }
        if (fencing != null) {
            submit(new Command.SetFencing(
                    new FencingSettings("power", fencing, 60_000, new TreeMap<>(), new TreeMap<>())));
        }
    }

    private void boot(Set<NodeId> members) {
        log.start();
        for (var machine : machines.values()) {
            if (members.contains(machine.id)) {
                agenda.in(chance.millis(0, 500), machine::boot);
            }
        }
    }

    void submit(Command command) {
        log.commit(new Submission(command, "operator", agenda.now() / 1_000_000));
    }

    /** The cluster uses this timing from now on. */
    void keepTo(Timing timing) {
        covering = covering.covering(timing);
        within = within.within(timing);
    }

    void until(long endNanos) {
        while (agenda.next(endNanos, this::check)) {
            // the invariants are checked before each event
        }
    }

    /** Runs until the condition holds; false if it does not within this time. */
    boolean await(long nanos, BooleanSupplier condition) {
        var latest = agenda.now() + nanos;
        while (agenda.now() < latest && !condition.getAsBoolean()) {
            until(agenda.now() + SECOND / 4);
        }
        return condition.getAsBoolean();
    }

    /**
     * Whether an outage counts as a violation. Without a safeguard, a run must show the harm that it prevents; for most,
     * that is more than an outage.
     */
    boolean judgesOutages() {
        return safeguards.size() + (safeguards.contains(Safeguard.SLOW_STORE_IS_A_PROBLEM) ? 0 : 1)
                == Safeguard.ALL.size();
    }

    private void check() {
        disturbances.poll();
        for (var invariant : invariants) {
            invariant.check(this);
        }
    }

    private void heal() {
        trace.add(agenda.now(), "*", () -> "all is healed");
        calm = true;
        network.healAll();
        store.heal();
        for (var machine : machines.values()) {
            machine.resume();
            machine.applyAgain();
            var process = machine.process();
            if (process != null) {
                process.resume();
            }
        }
        if (!operations.occur()) {
            operator.wantEverything();
        }
        kitEditor.repair();
    }

    private void settle() {
        var latest = agenda.now()
                + SETTLE_NANOS
                + deferredPausesNanos()
                + blockedPausesNanos()
                + partPausesNanos()
                + moves.pauseNanos();
        until(agenda.now() + log.newest().promisedTiming().promiseNanos()); // some nodes are about to suspect others
        while (agenda.now() < latest && !SettledCheck.is(this)) {
            startAll();
            until(agenda.now() + SECOND);
        }
        for (var i = 0; i < 500 && !SettledCheck.is(this); i++) {
            until(agenda.now() + SECOND / 100); // between the checks of many resources, a node is idle only briefly
        }
        invariants.forEach(i -> i.settled(this));
    }

    /** A stop that has failed several times is repeated after a pause that may exceed the time to settle. */
    private long blockedPausesNanos() {
        return machines.values().stream()
                .flatMap(machine -> Stream.ofNullable(machine.process()))
                .flatMap(process -> process.view().locals().values().stream())
                .filter(local ->
                        local.state() instanceof LocalState.Blocked || local.state() instanceof LocalState.Stopping)
                .mapToLong(local -> Placement.pauseMillis(local.attempts()) * 1_000_000)
                .sum();
    }

    /** Each retry that an operator asks for doubles the next pause of a part. */
    private long partPausesNanos() {
        return log.newest().placements().values().stream()
                .flatMap(placement -> placement.parts().pauses().values().stream())
                .mapToLong(pause -> Placement.pauseMillis(pause.retries() + 1) * 1_000_000)
                .sum();
    }

    /** The pause before the retry of a hierarchy that runs only with another one begins when that one is in service. */
    private long deferredPausesNanos() {
        var state = log.newest();
        return Hierarchies.all(state).stream()
                .filter(hierarchy -> RunsBesideWhatItMay.binds(state, hierarchy.key()))
                .mapToLong(hierarchy -> state.placementOf(hierarchy.key()).pauseMillis() * 1_000_000)
                .sum();
    }

    void startAll() {
        for (var machine : machines.values()) {
            if (log.newest().nodes().containsKey(machine.id)) {
                machine.boot();
            }
            machine.startNode();
        }
    }

    /** What the log is applied with. */
    Set<Safeguard> rules() {
        if (preparesMoves) {
            return safeguards;
        }
        var rules = EnumSet.copyOf(safeguards);
        rules.remove(Safeguard.PREPARE_BEFORE_MOVE);
        return rules;
    }

    boolean isCombined() {
        return CombinedPlan.has(plan.seed());
    }

    boolean isCalm() {
        return calm;
    }

    Machine machine(NodeId id) {
        var found = machines.get(id);
        if (found == null) {
            throw new IllegalArgumentException("no machine " + id);
        }
        return found;
    }

    Collection<Machine> machines() {
        return machines.values();
    }

    /** Powers a machine off; it boots again after a while. */
    void crash(Machine machine) {
        machine.crash();
        agenda.in(calm ? SECOND : chance.millis(500, 20_000), machine::boot);
    }
}
