package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.history.AppliedCommand;
import io.genericark.core.history.HistoryMachine;
import io.genericark.core.history.OpenOperations;
import io.genericark.core.history.Operation;
import io.genericark.core.history.OperationKind;
import io.genericark.core.history.OperationResult;
import io.genericark.core.machine.WithoutSafeguards;
import io.genericark.core.node.SignsOfLife;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Resource;
import io.genericark.simulation.LastingCase.Detection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The record of outages is true. When the faults of a {@link LastingRun} have healed, in every third case after a power cut of all nodes,
 * the history is compared with what the {@link Client} saw. In every second case, an operator first starts and stops another part of each
 * service that is down. Each comparison allows one lease with its release.
 *
 * <ul>
 *   <li>The client had an outage whenever the history is sure of one.
 *   <li>Each outage of the client is in the history, if need be within the bounds of an operation.
 *   <li>If a network check can notice it, the time in which a service ran where the client did not reach it is recorded as unplanned.
 *   <li>The status counts from the end of the last outage, unless the service only stood still with its machine.
 * </ul>
 */
final class RecordedOutages {
    private static final long MILLI = 1_000_000;

    /** Longer than the pauses between the retries of a service that has failed on every node. */
    private static final long RETURN_NANOS = 900 * World.SECOND;

    /** For so long an outage goes on after the operator's last request: much longer than a comparison allows. */
    private static final long MEDDLED_NANOS = 40 * World.SECOND;

    /** The interval of the network checks, and the longest between the checks of a service that has failed. */
    private static final long CHECK_MILLIS = 5_000;

    /** The interval of the checks of a healthy service, with the time that one takes. */
    private static final long QUICK_CHECK_MILLIS = 11_000;

    private static final Set<OperationKind> INTERRUPTIONS = Set.of(
            OperationKind.FAILOVER,
            OperationKind.RECOVERY,
            OperationKind.RESTORE,
            OperationKind.SWITCHOVER,
            OperationKind.UNREACHABLE);

    private final LastingRun run;
    private final World world;

    /** A lease with its release: for so long, a node that is not heard may still serve. */
    private final long leaseMillis;

    /** Whether, while the faults lasted, the check of a service failed on a node that could not tell the log. */
    private final boolean hasUnloggedFailure;

    /** The same for the check of a node's network. */
    private final boolean hasUnloggedCut;

    /** The time from the end of the power cut, if there is one, until the faults heal. To the checks, these are new and short faults. */
    private final List<Span> faultsAfterBoot = new ArrayList<>();

    private record Span(long fromMillis, long untilMillis) {
        static Span of(Client.Outage outage) {
            return new Span(outage.fromNanos() / MILLI, outage.untilNanos() / MILLI);
        }

        /** How much of this time is in none of the others. */
        long millisOutside(List<Span> others) {
            var outside = 0L;
            var reached = fromMillis;
            for (var other : others.stream()
                    .sorted(Comparator.comparingLong(Span::fromMillis))
                    .toList()) {
                outside += Math.max(0, Math.min(other.fromMillis, untilMillis) - reached);
                reached = Math.max(reached, other.untilMillis);
            }
            return outside + Math.max(0, untilMillis - reached);
        }
    }

    private RecordedOutages(LastingRun run) {
        this.run = run;
        world = run.world;
        leaseMillis = world.log.newest().timing().promiseNanos() / MILLI;
        hasUnloggedFailure = run.given.layout().servers().stream()
                .filter(world.monitors::failsQuickChecks)
                .anyMatch(this::cannotLog);
        hasUnloggedCut = run.given.layout().servers().stream()
                .filter(node -> !world.client.reaches(node))
                .anyMatch(this::cannotLog);
    }

    private boolean cannotLog(NodeId node) {
        return world.hungDisks.hangs(node)
                || (run.oracle.hasMajority(node) && !run.oracle.canDecide(node))
                || Excuse.lackOnlyConsensus(run);
    }

    static void check(LastingRun run) {
        var check = new RecordedOutages(run);
        if (run.given.seed() % 2 == 1) {
            run.given.tags().forEach(check::meddleIfDown);
        }
        check.healAndAwaitServices();
        var operations = check.operations();
        for (var service : run.given.tags()) {
            check.compare(
                    service,
                    operations.stream()
                            .filter(each -> each.tags().contains(service))
                            .toList());
        }
    }

    /** Neither request brings the service back, so neither may end its outage in the record. */
    private void meddleIfDown(Tag service) {
        var state = world.log.newest();
        var owner = state.placementOf(service).owner();
        var runs = owner != null && state.statusOf(service, owner).state().inService();
        if (runs || !world.log.isLed()) { // without a leader, a cluster accepts no request
            return;
        }
        var part = new Tag(service + "-part");
        world.submit(new Command.CreateResource(Resource.of(part, KitHost.PLAIN, part.value(), new TreeMap<>())));
        world.submit(new Command.Depend(part, service));
        world.submit(new Command.Restore(part, null));
        world.until(world.agenda.now() + world.chance.millis(0, 5_000));
        world.submit(new Command.Remove(part));
        world.until(world.agenda.now() + MEDDLED_NANOS);
    }

    private void healAndAwaitServices() {
        if (run.given.seed() % 3 == 0) {
            world.hungDisks.heal(); // a disk that hangs saves no sign of life
            world.until(world.agenda.now() + 2 * SignsOfLife.SAVE_INTERVAL_MILLIS * MILLI);
            world.machines().forEach(Machine::crash);
            world.until(world.agenda.now() + world.chance.millis(1_000, 120_000));
            var bootMillis = world.agenda.now() / MILLI;
            var late = world.chance.pick(run.given.layout().nodes());
            world.machines().stream()
                    .filter(machine -> !machine.id.equals(late))
                    .forEach(Machine::boot);
            world.until(world.agenda.now() + world.chance.millis(0, 15_000));
            faultsAfterBoot.add(new Span(bootMillis, world.agenda.now() / MILLI));
        }
        run.heal();
        world.until(world.agenda.now() + 10 * World.SECOND);
        var _ = world.await(RETURN_NANOS, () -> run.given.tags().stream().allMatch(this::isBack));
    }

    private boolean isBack(Tag service) {
        return world.client
                .server(service)
                .filter(_ -> world.log.newest().placementOf(service).phase() == Phase.PLACED)
                .filter(server ->
                        world.log.newest().statusOf(service, server.id).state().inService())
                .isPresent();
    }

    /** The interruptions of services since they first ran, each on its own. */
    private List<Operation> operations() {
        var all = new ArrayList<Operation>();
        var open = OpenOperations.NONE;
        var entries = world.log.entries();
        for (var index = 0; index < entries.size(); index++) {
            var before = world.log.at(index);
            var result = WithoutSafeguards.apply(before, before.index() + 1, entries.get(index), world.rules());
            var update = HistoryMachine.apply(open, new AppliedCommand(before, entries.get(index), result));
            open = update.open().withoutRepetitions();
            update.corrected().forEach(newer -> all.replaceAll(each -> each.id().equals(newer.id()) ? newer : each));
            all.addAll(update.ended());
        }
        open.operations().forEach(each -> all.add(each.withEndMillis(world.agenda.now() / MILLI)));
        all.removeIf(each -> !INTERRUPTIONS.contains(each.kind())
                || each.result() == OperationResult.ABANDONED
                || (each.kind() == OperationKind.RESTORE && !each.by().isEmpty()));
        return all;
    }

    private void compare(Tag service, List<Operation> operations) {
        var seen = world.client.outages(service).stream().map(Span::of).toList();
        for (var operation : operations) {
            var sure = new Span(operation.atMillis() + operation.uncertainMillis(), operation.endMillis());
            if (!isSeen(sure, seen)) {
                run.excuse(
                        Optional.of(Excuse.SLOW_STOP).filter(_ -> isSlowStop(operation)),
                        violation(operation.text() + " is recorded as " + sure + ", but the client saw " + seen));
            }
        }
        var recorded = operations.stream()
                .map(each -> new Span(each.atMillis(), each.endMillis()))
                .toList();
        var stops = run.insider.outages(service).stream().map(Span::of).toList();
        for (var outage : noticesClientCuts() ? seen : stops) {
            if (outage.millisOutside(recorded) > leaseMillis) {
                var areStopsRecorded = stops.stream().allMatch(stop -> stop.millisOutside(recorded) <= leaseMillis);
                run.excuse(
                        Optional.of(Excuse.FAILURE_NOT_LOGGED)
                                .filter(_ -> hasUnloggedFailure || ranByLostStore(outage, recorded))
                                .or(() -> betweenChecks(outage, recorded, QUICK_CHECK_MILLIS))
                                .filter(_ -> areStopsRecorded),
                        violation(service + " was down in " + outage + ", but the history has " + recorded));
            }
        }
        if (run.given.detection() == Detection.PING || run.given.detection() == Detection.TCP_REMOTE) {
            requireUnplanned(service, seen, stops, operations);
        }
        var standstills = passed(fault -> fault.kind() == PassingFault.Kind.CPU);
        var restarts = stops.stream()
                .filter(stop -> stop.millisOutside(standstills) > 1)
                .toList();
        if (!restarts.isEmpty() && isBack(service)) {
            var status = world.log
                    .newest()
                    .statusOf(service, world.client.server(service).orElseThrow().id);
            var back = restarts.getLast().untilMillis();
            require(
                    status.sinceMillis() >= back - leaseMillis,
                    service + " runs since " + back + ", but the status says " + status);
        }
    }

    private void requireUnplanned(Tag service, List<Span> seen, List<Span> stops, List<Operation> operations) {
        var covered = new ArrayList<>(stops);
        operations.stream()
                .filter(each -> each.kind() != OperationKind.SWITCHOVER)
                .forEach(each -> covered.add(new Span(each.atMillis(), each.endMillis())));
        for (var outage : seen) {
            if (outage.millisOutside(covered) > leaseMillis) {
                run.excuse(
                        Optional.of(Excuse.FAILURE_NOT_LOGGED)
                                .filter(_ -> hasUnloggedCut || ranByLostStore(outage, covered))
                                .or(() -> betweenChecks(outage, covered, 2 * CHECK_MILLIS)),
                        violation(service + " was not reached in " + outage + ", but only " + covered
                                + " is unplanned or a stop"));
            }
        }
    }

    /** A holder of the store's vote that loses all its networks runs on until that longer lease ends, and can tell the log nothing. */
    private boolean ranByLostStore(Span outage, List<Span> covered) {
        var isStoreCut = Stream.concat(
                        run.given.faults().stream(),
                        run.passed.values().stream().flatMap(fault -> fault.faults(run.given.layout()).stream()))
                .anyMatch(LastingFault.StoreCut.class::isInstance);
        return isStoreCut && outage.millisOutside(covered) <= world.store.longest() / MILLI;
    }

    /** The excuse for an outage of which the record lacks only faults that were too short for the checks to notice. */
    private Optional<Excuse> betweenChecks(Span outage, List<Span> recorded, long intervalMillis) {
        var explained = new ArrayList<>(recorded);
        explained.addAll(passed(fault -> fault.millis() < intervalMillis));
        faultsAfterBoot.stream()
                .filter(span -> span.untilMillis - span.fromMillis < intervalMillis)
                .forEach(explained::add);
        return Optional.of(Excuse.BETWEEN_TWO_CHECKS).filter(_ -> outage.millisOutside(explained) <= leaseMillis);
    }

    private List<Span> passed(Predicate<PassingFault> which) {
        return run.passed.entrySet().stream()
                .filter(each -> which.test(each.getValue()))
                .map(each -> new Span(
                        each.getKey() / MILLI,
                        each.getKey() / MILLI + each.getValue().millis()))
                .toList();
    }

    /** Whether a starved node has stopped a service that worked: for a planned move, or because {@code ark.tcp-remote} failed. */
    private boolean isSlowStop(Operation operation) {
        var from = operation.route().from();
        var isCutOff = from != null
                && run.given.detection() == Detection.TCP_REMOTE
                && run.given.faults().contains(new LastingFault.ClientCut(from));
        return (operation.kind() == OperationKind.SWITCHOVER || isCutOff)
                && run.given.faults().stream()
                        .anyMatch(fault -> fault instanceof LastingFault.Starvation starved
                                && starved.node().equals(from));
    }

    /** Each end may be off by a lease. If the service's own check has found an outage, only the next check finds its end, and misses it if the next outage has begun by then. */
    private boolean isSeen(Span recorded, List<Span> outages) {
        var unchecked = world.monitors.servicesCheckNetwork() ? CHECK_MILLIS : 0;
        var seen = new ArrayList<>(outages);
        for (var i = 1; i < outages.size(); i++) {
            var gap = new Span(
                    /* fromMillis= */ outages.get(i - 1).untilMillis, /* untilMillis= */ outages.get(i).fromMillis);
            if (gap.untilMillis - gap.fromMillis < unchecked) {
                seen.add(gap);
            }
        }
        var sure = new Span(recorded.fromMillis, recorded.untilMillis - unchecked);
        return new Span(sure.fromMillis + leaseMillis, sure.untilMillis).millisOutside(seen) <= leaseMillis
                && new Span(sure.fromMillis, sure.untilMillis - leaseMillis).millisOutside(seen) <= leaseMillis;
    }

    /** Only the service's own check shows that it runs without serving, and on a starved node that check shows nothing. */
    private boolean noticesClientCuts() {
        return run.given.detection() == Detection.OWN_CHECK
                && run.given.faults().stream().noneMatch(LastingFault.Starvation.class::isInstance);
    }

    private void require(boolean promise, String otherwise) {
        if (!promise) {
            throw violation(otherwise);
        }
    }

    private Violation violation(String what) {
        return new Violation("RecordedOutages", world.agenda.now(), what);
    }
}
