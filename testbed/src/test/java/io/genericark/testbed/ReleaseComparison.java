package io.genericark.testbed;

import static io.genericark.testbed.KitEvent.BROKEN_TARGET;
import static io.genericark.testbed.KitEvent.CRASH;
import static io.genericark.testbed.KitEvent.HANG;
import static io.genericark.testbed.KitEvent.KILLED_NODE;
import static io.genericark.testbed.KitEvent.START;
import static io.genericark.testbed.KitEvent.SWITCHOVER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.genericark.process.linux.ControlGroups;
import io.genericark.testbed.KitOutcome.Data;
import io.genericark.testbed.KitOutcome.Outage;
import io.genericark.testbed.KitOutcome.Place;
import io.genericark.testing.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the tests that compare this build with the releases share. Each of them is a class, so that it can be a part of level 3.
 * {@code comparison/results.txt} explains the results, and the properties that select cells.
 */
abstract class ReleaseComparison {
    /** The node is killed first, while it has no other services, and a short log to replay. */
    static final List<List<KitEvent>> ALL_ROUNDS =
            List.of(List.of(KILLED_NODE), List.of(SWITCHOVER, BROKEN_TARGET, CRASH, HANG));

    static final Duration TIMEOUT = Duration.ofSeconds(40);

    /** A hang is noticed, and then a recover, a remove and its confirmation may each take their timeout. */
    private static final Duration LONGEST_EVENT = TIMEOUT.multipliedBy(4);

    @TempDir
    Path root;

    private final List<String> worseCells = new ArrayList<>();

    @BeforeAll
    static void requireControlGroups() {
        Prerequisites.requireRoot();
        Prerequisites.require(ControlGroups.areUsable(), "control groups (cgroup v2) cannot be made here");
    }

    @BeforeEach
    void letOtherUsersEnter() throws IOException {
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** JUnit keeps the directory of a failed method, but a failed dynamic test does not fail its method. */
    @AfterEach
    void keepTheLogsOfWorseCells() {
        assertThat(worseCells).as("worse cells, whose logs are in %s", root).isEmpty();
    }

    /**
     * The release starts the services, and this build meets the events before the upgrade is finished.
     *
     * @param lastCompared later releases do better only with a format level that this cluster does not have yet
     */
    List<DynamicTest> afterAnUpgradeFrom(String release, String lastCompared, Path build) throws Exception {
        var results = ReleaseResults.read().upTo(lastCompared);
        var kits = selectedKits().stream()
                .filter(kit -> KitOutcome.parse(results.of(release, ReleaseResults.cell(kit, START)))
                                .place()
                        == Place.ONE_NODE)
                .toList();
        var released = ArkBuild.release(release, build);
        var tests = new ArrayList<DynamicTest>();
        for (var round : selected(ALL_ROUNDS)) {
            var directory = Files.createDirectory(root.resolve(round.getFirst().word()));
            try (var cluster = new ComparisonCluster(directory, released, kits)) {
                cluster.start();
                var trial = new KitTrial(cluster, kits, new Comparing(results));
                trial.start(round);
                if (round.contains(KILLED_NODE)) {
                    trial.letStandbysCheck(); // as when the releases were recorded
                }
                var before = trial.pids();
                cluster.upgrade();
                var after = trial.pids();
                trial.strike();
                var finish = cluster.ark("cluster finish-upgrade --yes");

                tests.addAll(compare(trial.cells(), results));
                tests.add(dynamicTest(
                        "the upgrade restarts no service",
                        () -> assertThat(after).isEqualTo(before)));
                tests.add(dynamicTest(
                        "the upgrade can be finished",
                        () -> assertThat(finish.exitCode()).as("%s", finish).isZero()));
            }
        }
        return tests;
    }

    /** A property that is not set lists everything. */
    private static boolean isListed(String property, String name) {
        var list = Objects.requireNonNullElse(System.getProperty(property), "");
        return list.isEmpty() || List.of(list.split(",", -1)).contains(name);
    }

    static boolean isSelected(String name) {
        return isListed("ark.only", name);
    }

    static List<List<KitEvent>> selected(List<List<KitEvent>> rounds) {
        return rounds.stream()
                .map(round -> round.stream()
                        .filter(event -> isListed("ark.events", event.word()))
                        .toList())
                .filter(round -> !round.isEmpty())
                .toList();
    }

    static List<LabKit> selectedKits() throws IOException {
        return LabKit.recorded().stream().filter(kit -> isSelected(kit.name())).toList();
    }

    static void print(Map<String, KitTrial.Observation> cells) {
        cells.forEach((cell, seen) -> System.out.println(cell + " | " + seen.outcome() + " | " + seen.details()));
    }

    List<DynamicTest> compare(Map<String, KitTrial.Observation> cells, ReleaseResults results) {
        print(cells);
        var tests = new ArrayList<DynamicTest>();
        cells.forEach((cell, seen) -> tests.add(dynamicTest(cell, () -> {
            if (!seen.outcome().isAtLeast(results.required(cell))) {
                worseCells.add(cell);
                fail("%s: %s (%s). %s", cell, seen.outcome(), results.describe(cell), seen.details());
            }
        })));
        return tests;
    }

    /** Observes each cell that does not end well for as long as a release may take to change its mind. */
    record Recording() implements KitTrial.Plan {
        @Override
        public KitOutcome goal(String cell) {
            return new KitOutcome(Place.ONE_NODE, Data.UNSAVED, Outage.AFTER_TWO_TIMEOUTS);
        }

        @Override
        public Duration timeout(String cell) {
            return cell.endsWith(START.word()) ? LONGEST_EVENT : TIMEOUT;
        }

        @Override
        public Duration window(KitEvent event) {
            return switch (event) {
                case SWITCHOVER, BROKEN_TARGET, CRASH, HANG -> LONGEST_EVENT;
                case START, KILLED_NODE, RETURN -> TIMEOUT;
            };
        }
    }

    /** Where a release did not wait for a timeout, the timeouts are so long that a slow machine is never mistaken for one. */
    record Comparing(ReleaseResults results) implements KitTrial.Plan {
        private static final Duration LONG_TIMEOUT = TIMEOUT.multipliedBy(Integer.getInteger("ark.patience", 6));

        @Override
        public KitOutcome goal(String cell) {
            return results.required(cell);
        }

        @Override
        public Duration timeout(String cell) {
            if (cell.endsWith(START.word())) {
                return LONGEST_EVENT.plus(LONG_TIMEOUT);
            }
            return goal(cell).outage() == Outage.AT_ONCE ? LONG_TIMEOUT : TIMEOUT;
        }

        @Override
        public Duration window(KitEvent event) {
            return new Recording().window(event).plus(LONG_TIMEOUT).minus(TIMEOUT);
        }
    }
}
