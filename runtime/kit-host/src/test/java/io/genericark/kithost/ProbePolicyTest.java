package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.QUICK_CHECK;
import static io.genericark.kitclient.protocol.KitAction.REMOVE;
import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.Ownership;
import io.genericark.kitclient.protocol.CheckFacts;
import io.genericark.kitclient.protocol.ClusterFacts;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.ProbeFacts;
import io.genericark.kitclient.protocol.ProbeFacts.Kind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the policy {@code probe} adds to the checks and starts of any kit. */
@Tag("ci")
class ProbePolicyTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final long SILENCE_MILLIS = 4_000;
    private static final AtomicInteger TAGS = new AtomicInteger();

    @TempDir
    static Path directory;

    private static HostUnderTest host;
    private final String tag = "web" + TAGS.incrementAndGet();

    @BeforeAll
    static void start() throws IOException {
        var files = new ScriptFiles(directory);
        files.file("blind/kit.conf", "type = managed\n");
        files.executable("blind", "restore", "true").executable("blind", "remove", "true");
        files.file("content/kit.conf", "type = managed\n");
        files.checking("content", "true");
        files.file("dead/kit.conf", "type = managed\n");
        files.checking("dead", "echo it has ended >&2; exit 1");
        files.file("daemon/kit.conf", "type = daemon\n");
        files.executable("daemon", "restore", "sleep 600 &");
        files.file("route/kit.conf", "type = external\n");
        files.executable("route", "restore", "true");
        host = new HostUnderTest(directory);
    }

    @AfterAll
    static void end() {
        host.close();
    }

    private static ClusterFacts facts(Kind kind, String target) {
        return HostUnderTest.facts(
                new Ownership(Optional.of("node-a"), Optional.empty(), Optional.empty(), Ownership.Cause.START),
                ActionTimeouts.DEFAULT,
                new CheckFacts(
                        CheckFacts.Policy.AUTO,
                        Observation.Answer.NOT_ASKED,
                        false,
                        Optional.of(new ProbeFacts(kind, target)),
                        false));
    }

    private FromHost.Finished run(String kit, KitAction action, Kind kind, String target) {
        return host.run(kit, action, tag, "", facts(kind, target));
    }

    private static String target(Kind kind, int port) {
        return (kind == Kind.HTTP ? "http://" : "") + "localhost:" + port;
    }

    @ParameterizedTest
    @CsvSource({
        "content, 200, HEALTHY",
        "content, 302, HEALTHY",
        "content, 404, FAILED",
        "blind, 200, HEALTHY",
        "blind, 503, FAILED"
    })
    void theStatusOfAUrlDecidesWithOrWithoutACheck(String kit, int status, Outcome outcome) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0, "/", exchange -> {
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        server.start();
        try {
            var checked = run(
                    kit,
                    QUICK_CHECK,
                    Kind.HTTP,
                    target(Kind.HTTP, server.getAddress().getPort()));

            assertThat(checked.outcome()).as(checked.reason()).isEqualTo(outcome);
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({"HTTP", "TCP"})
    void aServerThatAcceptsNobodyIsUnansweredAndOneThatIsGoneHasFailed(Kind kind) throws IOException {
        String target;
        try (var frozen = new ServerSocket(0, 5, LOOPBACK)) {
            target = target(kind, frozen.getLocalPort());

            var checked = host.run("content", QUICK_CHECK, tag, "", facts(kind, target), SILENCE_MILLIS);

            assertThat(checked.outcome()).as(checked.reason()).isEqualTo(Outcome.UNANSWERED);
        }

        var checked = run("content", QUICK_CHECK, kind, target);

        assertThat(checked.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(checked.reason()).startsWith("probe: ").endsWith(target + " failed: connection refused");
        assertThat(checked.observation().orElseThrow().detail()).isEqualTo(Observation.Detail.NONE);
    }

    @Test
    void aPortPassesOnceTheConnectionIsAcceptedEvenIfTheServerSaysNothing() throws Exception {
        try (var server = new ServerSocket(0, 5, LOOPBACK)) {
            var checked = CompletableFuture.supplyAsync(
                    () -> run("content", QUICK_CHECK, Kind.TCP, target(Kind.TCP, server.getLocalPort())));
            server.setSoTimeout(120_000);

            try (var _ = server.accept()) {
                assertThat(checked.get().outcome()).isEqualTo(Outcome.HEALTHY);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            test -n "$ARK_TAG"    | HEALTHY | ''
            echo sick >&2; exit 3 | FAILED  | probe: its command ended with exit code 3: sick
            no-such-program       | UNKNOWN | exit code 127
            """)
    void theExitCodeOfACommandDecides(String command, Outcome outcome, String reason) {
        var checked = run("content", QUICK_CHECK, Kind.COMMAND, command);

        assertThat(checked.outcome()).isEqualTo(outcome);
        assertThat(checked.reason()).contains(reason);
    }

    @Test
    void aCommandThatHangsIsUnansweredAndLeavesNoProcess() {
        var checked =
                host.run("blind", QUICK_CHECK, tag, "", facts(Kind.COMMAND, "sleep 600 & sleep 600"), SILENCE_MILLIS);

        assertThat(checked.outcome()).isEqualTo(Outcome.UNANSWERED);
        assertThat(host.processesOf(tag)).isEmpty();
    }

    @Test
    void aProbeCannotOverruleACheckThatHasFailed() {
        assertThat(run("dead", QUICK_CHECK, Kind.COMMAND, "true").outcome()).isEqualTo(Outcome.FAILED);
    }

    @ParameterizedTest
    @CsvSource({"content, HEALTHY", "blind, UNSUPPORTED"})
    void aProbeThatFailsDoesNotConfirmAStop(String kit, Outcome outcome) {
        assertThat(host.probe(kit, tag, facts(Kind.COMMAND, "exit 3")).outcome())
                .isEqualTo(outcome);
    }

    @Test
    void whatACommandLeavesIsKilledAndTheDaemonIsSpared() {
        run("daemon", RESTORE, Kind.COMMAND, "true");
        var daemon = host.processesOf(tag);

        assertThat(run("daemon", QUICK_CHECK, Kind.COMMAND, "sleep 600 &").outcome())
                .isEqualTo(Outcome.HEALTHY);

        assertThat(host.processesOf(tag)).hasSize(1).isEqualTo(daemon);
        assertThat(run("daemon", REMOVE, Kind.COMMAND, "true").outcome()).isEqualTo(Outcome.OK);
    }

    @ParameterizedTest
    @CsvSource({"content, false", "route, false", "blind, true", "daemon, true"})
    void aServiceWithoutACheckIsKnownToMissHangs(String kit, boolean misses) {
        var restored = run(kit, RESTORE, Kind.COMMAND, "true");

        assertThat(restored.observation().orElseThrow().missesHangs()).isEqualTo(misses);
        assertThat(run(kit, REMOVE, Kind.COMMAND, "true").outcome()).isEqualTo(Outcome.OK);
    }
}
