package io.genericark.process.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import io.genericark.process.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Needs the right to create control groups; run it as root. */
@Tag("ci")
class ControlGroupsTest {

    private final ProcessMarker node = new ProcessMarker("ARK_GUARD", "test/" + UUID.randomUUID());
    private final ProcessMarker neighbour = new ProcessMarker("ARK_GUARD", "test/" + UUID.randomUUID());
    private final ProcessMarker web = new ProcessMarker("ARK_TAG", "web");

    @TempDir
    Path directory;

    @BeforeEach
    void mayMakeGroups() {
        assertThat(ControlGroups.areUsable())
                .as("cgroup v2 is mounted and this user may make groups below its own")
                .isTrue();
    }

    @AfterEach
    void endAll() {
        assertThat(MarkedProcesses.killAll(node, Duration.ofSeconds(10)).left()).isEmpty();
        assertThat(MarkedProcesses.killAll(neighbour, Duration.ofSeconds(10)).left())
                .isEmpty();
    }

    /** Each exits at once and leaves a daemon whose environment has no mark. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "env -i setsid $DAEMON &",
                "su - nobody -s /bin/sh -c \"setsid $DAEMON &\"",
                "runuser -l nobody -s /bin/sh -c \"setsid $DAEMON &\"",
                "setsid perl -e '$0 = \"x\" x 100_000; sleep 600' &",
                "cp $(command -v sleep) able; setcap cap_net_bind_service=ep able; chmod 755 . able;"
                        + " env -i setpriv --reuid 65534 --clear-groups ./able 600 &",
            })
    void aDaemonWithoutTheMarkIsFoundAndEndedByItsGroup(String script) throws Exception {
        Process shell = start(List.of(node, web), script);
        assertThat(shell.waitFor()).isZero();
        await().until(() -> MarkedProcesses.find(node).size() == 1
                && !hasMark(MarkedProcesses.find(node).getFirst()));
        long daemon = MarkedProcesses.find(node).getFirst();

        MarkedProcesses.Killed killed = MarkedProcesses.killAll(Set.of(node, web), Duration.ofSeconds(10));

        assertThat(killed).isEqualTo(new MarkedProcesses.Killed(1, List.of()));
        assertThat(ProcessTable.read(daemon)).isEmpty();
    }

    private boolean hasMark(long pid) throws IOException {
        return node.isIn(Files.readAllBytes(Path.of("/proc/" + pid + "/environ")));
    }

    @Test
    void otherResourcesAndOtherNodesAreLeftAlone() throws Exception {
        Process ours = start(List.of(node, web), "exec env -i $DAEMON");
        Process database = start(List.of(node, new ProcessMarker("ARK_TAG", "db")), "exec env -i $DAEMON");
        Process foreign = start(List.of(neighbour, web), "exec env -i $DAEMON");
        await().until(() -> MarkedProcesses.find(node).size() == 2
                && MarkedProcesses.find(neighbour).size() == 1);

        assertThat(MarkedProcesses.killAll(Set.of(node, web), Duration.ofSeconds(10))
                        .ended())
                .isEqualTo(1);

        assertThat(ours.waitFor()).isEqualTo(137);
        assertThat(database.isAlive()).isTrue();
        assertThat(foreign.isAlive()).isTrue();
        assertThat(MarkedProcesses.find(node)).containsExactly(database.pid());
    }

    @Test
    void nothingOfAGroupIsLeftWhenItIsEmpty() throws Exception {
        Path group = ControlGroups.make(List.of(node, web)).orElseThrow();
        start(List.of(node, web), "exec $DAEMON");
        await().until(() -> !Files.readString(group.resolve("cgroup.procs")).isEmpty());
        ControlGroups.removeEmpty(List.of(node));
        assertThat(group).isDirectory();

        MarkedProcesses.killAll(node, Duration.ofSeconds(10));

        assertThat(group.getParent()).doesNotExist();
    }

    /** A killed node leaves its groups behind, and each search would include them. */
    @Test
    void onlyGroupsOfNodesThatRunAreKept() throws Exception {
        Path abandoned = ControlGroups.make(List.of(neighbour, web)).orElseThrow();
        Path waiting = ControlGroups.make(List.of(node, new ProcessMarker("ARK_TAG", "db")))
                .orElseThrow();
        start(List.of(node, web), "exec $DAEMON");
        await().until(() -> MarkedProcesses.find(node).size() == 1);

        ControlGroups.removeAbandoned();

        assertThat(abandoned.getParent()).doesNotExist();
        assertThat(waiting).isDirectory();
    }

    /** The group of an earlier start may have been removed in the meantime. */
    @Test
    void aGroupThatWasRemovedIsMadeAgainByWhatEntersIt() throws Exception {
        Path group = ControlGroups.make(List.of(node, web)).orElseThrow();
        ControlGroups.removeEmpty(List.of(node));
        Process process = new ProcessBuilder(ControlGroups.entering(group, List.of("env", "-i", "sleep", "600")))
                .directory(directory.toFile())
                .start();
        await().until(() -> MarkedProcesses.find(node).equals(List.of(process.pid())));
    }

    private Process start(List<ProcessMarker> marks, String script) throws IOException {
        Path group = ControlGroups.make(marks).orElseThrow();
        ProcessBuilder builder = new ProcessBuilder(ControlGroups.entering(group, List.of("sh", "-c", script)))
                .directory(directory.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(
                        ProcessBuilder.Redirect.to(directory.resolve("err").toFile()));
        marks.forEach(mark -> mark.putInto(builder.environment()));
        builder.environment().put("DAEMON", "sleep 600");
        return builder.start();
    }
}
