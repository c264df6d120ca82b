package io.genericark.testbed;

import static io.genericark.testbed.KitEvent.BROKEN_TARGET;
import static io.genericark.testbed.KitEvent.CRASH;
import static io.genericark.testbed.KitEvent.HANG;
import static io.genericark.testbed.KitEvent.KILLED_NODE;
import static io.genericark.testbed.KitEvent.RETURN;
import static io.genericark.testbed.KitEvent.START;
import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;

import io.genericark.core.Tag;
import io.genericark.testbed.KitOutcome.Outage;
import io.genericark.testbed.KitOutcome.Place;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes kits through events on a {@link TrialCluster}. Each kit has a service of its own for each event, so no cell depends on another,
 * and all kits with the same timeout meet an event at the same time. Call {@link #start} and then {@link #strike}, once for each round.
 */
final class KitTrial {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** A standby of the {@link TrialCluster} calls a check for the second time after 31 s, and then reports the result. */
    private static final Duration STANDBY_CHECKS = Duration.ofSeconds(45);

    /** A service that does not depend on any kit's flaw, and that only node-a can run. */
    private static final String SENTINEL = "sentinel";

    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(40);

    /** Where no timeout is expected to pass, a slow machine must not be mistaken for one. A longer one would declare a slow start. */
    private static final Duration LONG_TIMEOUT = SHORT_TIMEOUT.multipliedBy(Integer.getInteger("ark.patience", 3));

    /** A hang is noticed, and then a recover, a remove and its confirmation may each take their timeout. */
    private static final Duration LONG_WINDOW = LONG_TIMEOUT.plus(SHORT_TIMEOUT.multipliedBy(3));

    record Cell(LabKit kit, KitEvent event) {
        KitOutcome expected() {
            return kit.expected(event);
        }

        /** For each action of the cell's service. */
        Duration timeout() {
            if (event == START) {
                return LONG_WINDOW.plus(SHORT_TIMEOUT);
            }
            return expected().outage() == Outage.AT_ONCE ? LONG_TIMEOUT : SHORT_TIMEOUT;
        }

        @Override
        public String toString() {
            return kit.name() + " " + event.word();
        }
    }

    /** @param details for a person */
    record Observation(KitOutcome outcome, String details) {}

    private record Service(LabKit kit, KitEvent event) {
        Tag tag() {
            return new Tag(kit.name() + "-" + event.word());
        }
    }

    private final TrialCluster cluster;
    private final List<LabKit> kits;
    private final List<Service> services = new ArrayList<>();
    private final Map<Cell, Observation> cells = new LinkedHashMap<>();

    KitTrial(TrialCluster cluster, List<LabKit> kits) {
        this.cluster = cluster;
        this.kits = kits;
    }

    /** What has been observed so far. */
    Map<Cell, Observation> cells() {
        return cells;
    }

    /** The processes of the services on node-a. */
    Map<Tag, Optional<Long>> pids() {
        var pids = new LinkedHashMap<Tag, Optional<Long>>();
        for (var service : services) {
            pids.put(service.tag(), cluster.lab().pid(service.tag(), A));
        }
        return pids;
    }

    /**
     * Starts the services for these events on node-a. The start of a kit counts as its worst one. A service that has not started meets no
     * further event.
     *
     * @param round only the killed node, which includes its return, or only events that leave the nodes alone
     */
    void start(List<KitEvent> round) throws IOException, InterruptedException {
        services.clear();
        for (var event : round) {
            kits.stream().filter(kit -> kit.meets(event)).forEach(kit -> services.add(new Service(kit, event)));
        }
        cluster.define(services.stream().map(this::definition).collect(Collectors.joining()) + "resource create "
                + SENTINEL + " --kit plain --extend node-a:1 --policy check-interval=1h\n");
        var observed = watch(services, START);
        for (var service : services) {
            cluster.ark("resource start " + service.tag() + " --on node-a --no-wait");
        }
        if (kits.stream().anyMatch(LabKit::isHarmfulOnStandby)) {
            await(observed, LONG_TIMEOUT);
            letStandbysCheck();
        }
        await(observed, LONG_TIMEOUT).forEach((service, seen) -> {
            cells.merge(cell(service, START), seen, (one, other) -> other.outcome.isAtLeast(one.outcome) ? one : other);
            if (seen.outcome.place() != Place.ONE_NODE) {
                services.remove(service);
                var notStarted = new Observation(KitOutcome.NOT_STARTED, seen.details);
                cells.put(cell(service, service.event), notStarted);
                if (service.event == KILLED_NODE) {
                    cells.put(cell(service, RETURN), notStarted);
                }
            }
        });
    }

    private String definition(Service service) {
        var timeout = cell(service, service.event).timeout().toSeconds();
        var restoreTimeout = service.event == BROKEN_TARGET
                ? timeout
                : cell(service, START).timeout().toSeconds();
        var policies = Stream.of(
                        "check-interval=" + (service.event == CRASH || service.event == HANG ? "10s" : "1h"),
                        "check-timeout=" + (service.event == HANG ? 10 : timeout) + "s",
                        "unanswered=2",
                        "restore-timeout=" + restoreTimeout + "s",
                        "remove-timeout=" + timeout + "s",
                        "recover-timeout=" + timeout + "s",
                        "release=20s")
                .collect(Collectors.joining(" --policy ", " --extend node-a:1,node-b:2 --policy ", "\n"));
        var tag = service.tag();
        if (!service.kit.isHook()) {
            return "resource create " + tag + " --kit " + service.kit.kit() + policies;
        }
        return "resource create " + tag + " --kit plain" + policies
                + "resource create " + tag + "-hook --kit " + service.kit.kit() + policies
                + "resource depend " + tag + " " + tag + "-hook\n";
    }

    /** Nothing shows whether a standby has called a check, so this takes the time in which it would. */
    private void letStandbysCheck() throws InterruptedException {
        Thread.sleep(STANDBY_CHECKS);
    }

    /** Causes the events for which the services were last started. */
    void strike() throws IOException, InterruptedException {
        if (meeting(KILLED_NODE).isEmpty()) {
            strikeServices();
        } else {
            killNodeAndReturn();
        }
    }

    private void strikeServices() throws IOException, InterruptedException {
        var observed = new LinkedHashMap<Service, ObservedService>();
        for (var event : services.stream().map(Service::event).distinct().toList()) {
            observed.putAll(watch(meeting(event), event));
        }
        var struck = new LinkedHashMap<Service, ObservedService>();
        for (var group : byTimeout(observed.keySet())) {
            for (var service : group) {
                strike(service);
                struck.put(service, Objects.requireNonNull(observed.get(service)));
            }
            await(struck, LONG_WINDOW).forEach((service, seen) -> cells.put(cell(service, service.event), seen));
        }
    }

    /**
     * The services with the longest timeout first. So many events at once overload a node, which then repeats an action that has timed out.
     * Services that are expected to use up a short timeout therefore wait until the others have settled.
     */
    private Collection<List<Service>> byTimeout(Collection<Service> all) {
        return all.stream()
                .collect(Collectors.groupingBy(
                        service -> cell(service, service.event).timeout(),
                        () -> new TreeMap<Duration, List<Service>>(Comparator.reverseOrder()),
                        Collectors.toList()))
                .values();
    }

    private void killNodeAndReturn() throws IOException, InterruptedException {
        var killed = watch(meeting(KILLED_NODE), KILLED_NODE);
        cluster.killNodeA();
        await(killed, LONG_TIMEOUT).forEach((service, seen) -> cells.put(cell(service, KILLED_NODE), seen));

        var returned = watch(meeting(KILLED_NODE), RETURN);
        cluster.start();
        // A node that has run these actions has had the time to harm a service that it has lost.
        cluster.order("resource start " + SENTINEL + " --timeout 4m");
        cluster.order("resource stop " + SENTINEL + " --yes --timeout 4m");
        await(returned, LONG_TIMEOUT).forEach((service, seen) -> cells.put(cell(service, RETURN), seen));
    }

    private void strike(Service service) throws IOException, InterruptedException {
        var tag = service.tag();
        switch (service.event) {
            case CRASH -> cluster.lab().crash(tag, A);
            case HANG -> cluster.lab().hang(tag, A);
            case SWITCHOVER, BROKEN_TARGET -> {
                if (service.event == BROKEN_TARGET) {
                    cluster.lab().set(tag, B, ServiceLab.Flag.START_FAILS);
                }
                cluster.ark("switchover " + tag + " --to node-b --yes --no-wait");
            }
            case START, KILLED_NODE, RETURN ->
                throw new IllegalArgumentException(service.event + " strikes no single service");
        }
    }

    private List<Service> meeting(KitEvent event) {
        return services.stream().filter(service -> service.event == event).toList();
    }

    private static Cell cell(Service service, KitEvent event) {
        return new Cell(service.kit, event);
    }

    private Map<Service, ObservedService> watch(List<Service> watched, KitEvent event)
            throws IOException, InterruptedException {
        var status = cluster.status();
        var observed = new LinkedHashMap<Service, ObservedService>();
        for (var service : watched) {
            observed.put(
                    service,
                    new ObservedService(
                            cluster.lab(),
                            service.tag(),
                            event,
                            cell(service, event).timeout(),
                            status));
        }
        return observed;
    }

    /** Until all have settled at the same time, or the window is over. */
    private Map<Service, Observation> await(Map<Service, ObservedService> observed, Duration window)
            throws IOException, InterruptedException {
        var end = System.nanoTime() + window.toNanos();
        StatusDocument status;
        do {
            Thread.sleep(POLL_INTERVAL);
            status = cluster.status();
            var now = System.nanoTime();
            for (var service : observed.values()) {
                service.note(status, now);
            }
        } while (!haveSettled(observed, status) && System.nanoTime() < end);
        var seen = new LinkedHashMap<Service, Observation>();
        for (var entry : observed.entrySet()) {
            seen.put(
                    entry.getKey(),
                    new Observation(
                            entry.getValue().outcome(status), entry.getValue().details(status)));
        }
        return seen;
    }

    private boolean haveSettled(Map<Service, ObservedService> observed, StatusDocument status) {
        return observed.entrySet().stream()
                .allMatch(entry -> entry.getValue()
                        .hasSettled(
                                status,
                                cell(entry.getKey(), entry.getValue().event()).expected()));
    }
}
