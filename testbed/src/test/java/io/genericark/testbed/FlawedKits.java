package io.genericark.testbed;

import static io.genericark.testbed.KitEvent.BROKEN_TARGET;
import static io.genericark.testbed.KitEvent.CRASH;
import static io.genericark.testbed.KitEvent.HANG;
import static io.genericark.testbed.KitEvent.KILLED_NODE;
import static io.genericark.testbed.KitEvent.SWITCHOVER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.genericark.process.linux.ControlGroups;
import io.genericark.testing.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the trials of the kits in {@code lab/kits.txt} share. These properties narrow a run:
 *
 * <ul>
 *   <li>{@code -Dark.only=wrapper,unit}: only these kits
 *   <li>{@code -Dark.events=hang,crash}: only these events; {@code killed-node} includes the return
 *   <li>{@code -Dark.patience=1}: timeouts of 40 s instead of 2 minutes, so that a worse cell fails sooner; needs an idle machine
 * </ul>
 */
abstract class FlawedKits {
    /** The node is killed first, while it has no other services, and a short log to replay. */
    static final List<List<KitEvent>> ALL_ROUNDS =
            List.of(List.of(KILLED_NODE), List.of(SWITCHOVER, BROKEN_TARGET, CRASH, HANG));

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

    /** A property that is not set lists nothing, and so selects everything. */
    private static List<String> listed(String property) {
        var list = Objects.requireNonNullElse(System.getProperty(property), "");
        return list.isEmpty() ? List.of() : List.of(list.split(",", -1));
    }

    static List<List<KitEvent>> selected(List<List<KitEvent>> rounds) {
        var events = listed("ark.events").stream().map(KitEvent::named).toList();
        return rounds.stream()
                .map(round -> round.stream()
                        .filter(event -> events.isEmpty() || events.contains(event))
                        .toList())
                .filter(round -> !round.isEmpty())
                .toList();
    }

    static List<LabKit> selectedKits() {
        var names = listed("ark.only");
        return names.isEmpty()
                ? LabKit.withExpectedResults()
                : names.stream().map(LabKit::named).toList();
    }

    List<DynamicTest> judge(KitTrial trial) {
        var tests = new ArrayList<DynamicTest>();
        trial.cells().forEach((cell, seen) -> {
            System.out.println(cell + " | " + seen.outcome() + " | " + seen.details());
            tests.add(dynamicTest(cell.toString(), () -> {
                if (!seen.outcome().isAtLeast(cell.expected())) {
                    worseCells.add(cell.toString());
                    fail("%s: %s, instead of %s. %s", cell, seen.outcome(), cell.expected(), seen.details());
                }
            }));
        });
        return tests;
    }
}
