package io.genericark.process.linux;

import static io.genericark.testing.Prerequisites.require;
import static io.genericark.testing.Prerequisites.requireRoot;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import io.genericark.process.Processes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The test takes the part of logind: it decides when a login gets its answer, and when the scopes are scanned. */
@Tag("ci")
class LoginScopesTest {
    /** Enters the scope, waits for the answer, starts a daemon without marks, and waits for the end of its input. */
    private static final String LOGIN = """
            mkdir -p "$0" && echo 0 >"$0/cgroup.procs" && echo $$
            read -r answer
            env -i setsid sh -c 'echo $$; exec sleep 600' &
            read -r end
            """;

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final ProcessMarker node =
            new ProcessMarker("ARK_GUARD", UUID.randomUUID().toString());
    private final ProcessMarker tag = new ProcessMarker("ARK_TAG", "web");
    private final LoginScopes scopes = new LoginScopes(node);
    private Path scope = Path.of("");

    @BeforeEach
    void nameScope() {
        requireRoot();
        require(ControlGroups.areUsable(), "control groups (cgroup v2) cannot be made here");
        scope = ControlGroupMount.directory("/")
                .orElseThrow()
                .resolve("user.slice/user-65533.slice/session-" + node.value() + ".scope");
    }

    @AfterEach
    void end() {
        ControlGroups.processes(scope).forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
        MarkedProcesses.killAll(node, PATIENCE);
        Awaitility.await().atMost(PATIENCE).until(() -> scope.toFile().delete() || Files.notExists(scope));
        var _ = scope.resolveSibling("").toFile().delete();
        var _ = scope.resolveSibling("").resolveSibling("").toFile().delete(); // refused while it has sessions
    }

    @Test
    void aLoginStaysInItsScopeUntilItIsAnsweredAndItsDaemonIsBroughtBack() throws Exception {
        Process login = start("sh", "-c", LOGIN, scope.toString());
        long leader = printedPid(login);

        for (int scan = 0; scan < 20; scan++) {
            scopes.bringBack();
        }
        assertThat(ControlGroups.processes(scope))
                .as("logind drops a session whose scope is empty, and never answers")
                .containsExactly(leader);

        long daemon = answer(login);
        login.getOutputStream().close();
        login.waitFor();
        scopes.bringBack();

        assertThat(ControlGroups.processes(Set.of(node, tag))).containsExactly(daemon);
    }

    @Test
    void aLoginThatRunsItsCommandIsBroughtBackWithIt() throws Exception {
        Process login = start("sh", "-c", LOGIN, scope.toString());
        long leader = printedPid(login);
        long daemon = answer(login);

        scopes.bringBack();

        assertThat(ControlGroups.processes(Set.of(node, tag))).containsExactlyInAnyOrder(leader, daemon);
    }

    @Test
    void aReleaseEndsWhatALoginHasStartedSinceTheLastScan() throws Exception {
        Process login = start("sh", "-c", LOGIN, scope.toString());
        printedPid(login);
        answer(login);

        assertThat(MarkedProcesses.killAll(node, PATIENCE).left()).isEmpty();

        assertThat(ControlGroups.processes(scope)).isEmpty();
    }

    /** As with {@code sudo su - app}. */
    @Test
    void aReleaseEndsAWaitingLoginThatHasNoMarks() throws Exception {
        printedPid(start("sh", "-c", "sleep 600 | env -i sh -c \"$0\" \"$1\"", LOGIN, scope.toString()));

        assertThat(MarkedProcesses.killAll(node, PATIENCE).left()).isEmpty();

        assertThat(ControlGroups.processes(scope)).isEmpty();
    }

    @Test
    void theLoginOfSomebodyElseIsLeftAlone() throws Exception {
        Process login = new ProcessBuilder("sh", "-c", LOGIN, scope.toString()).start();
        long leader = printedPid(login);
        long daemon = answer(login);

        scopes.bringBack();
        MarkedProcesses.killAll(node, PATIENCE);

        assertThat(ControlGroups.processes(scope)).containsExactlyInAnyOrder(leader, daemon);
    }

    private Process start(String... command) throws IOException {
        var builder = new ProcessBuilder(command);
        node.putInto(builder.environment());
        tag.putInto(builder.environment());
        return Processes.CURRENT.startLeader(builder, List.of(node, tag));
    }

    /** Returns the daemon's process id. */
    private static long answer(Process login) throws IOException {
        login.getOutputStream().write('\n');
        login.getOutputStream().flush();
        return printedPid(login);
    }

    private static long printedPid(Process process) throws IOException {
        return Long.parseLong(
                String.valueOf(process.inputReader(StandardCharsets.UTF_8).readLine()));
    }
}
