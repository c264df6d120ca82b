package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.Preflight;
import io.genericark.api.StandbyCheck;
import io.genericark.process.Signals;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code haproxy.mjs} keeps the contract; broken by {@code kill -9} of the master. */
@Tag("long")
class HaproxyKitTest extends SampleKitContract {

    private static final String SLOW = "slow";

    private final HttpServer backend = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Set<String> stored = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Boolean> answerTheSlowOne = new CompletableFuture<>();
    private Path config = Path.of("");
    private Path pidFile = Path.of("");
    private String url = "";

    HaproxyKitTest() throws IOException {
        super("haproxy");
        backend.createContext("/", exchange -> {
            try (exchange) {
                String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                stored.add(body);
                if (body.equals(SLOW)) {
                    answerTheSlowOne.join();
                }
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_CREATED, -1);
            }
        });
        backend.start();
    }

    @AfterEach
    void stopTheBackend() {
        answerTheSlowOne.complete(true);
        backend.stop(0);
    }

    @Override
    Map<String, String> parameters(Path directory, int port) throws Exception {
        Services.need(Services.HAPROXY, "haproxy");
        config = directory.resolve("haproxy.cfg");
        pidFile = directory.resolve("haproxy.pid");
        url = "http://127.0.0.1:" + port + "/";
        Files.writeString(config, """
                global
                  maxconn 100
                defaults
                  mode http
                  timeout connect 1m
                  timeout client 5m
                  timeout server 5m
                listen web
                  bind 127.0.0.1:%d
                  monitor-uri /alive
                  server one 127.0.0.1:%d
                """.formatted(port, backend.getAddress().getPort()));
        return Map.of("config", config.toString(), "pid-file", pidFile.toString(), "url", url + "alive");
    }

    @Override
    Optional<Path> pidFile() {
        return Optional.of(pidFile);
    }

    @Override
    protected void breakResource() throws Exception {
        Services.kill(pidFile);
    }

    @Override
    protected void hinderTheNextRestore() throws IOException {
        Files.writeString(config, "nonsense\n");
    }

    @Test
    void afterAKillDuringRequestsItServesAgainAndHasAcknowledgedOnlyWhatArrived() throws Exception {
        ContractContext resource = resource();
        kit().restore(resource);
        Load load = new Load();

        load.during(() -> Load.puts(url), this::breakResource);
        kit().recover(resource);
        load.during(
                () -> Load.puts(url),
                () -> Services.run("root", resource.letGoSteps().getFirst().command()));

        await().atMost(Duration.ofMinutes(1))
                .until(() -> ((StandbyCheck) kit()).standbyCheck(resource).isEmpty());
        assertThat(stored).containsAll(load.acknowledged());
    }

    @Test
    void removeFinishesAnOpenRequest() throws Exception {
        kit().restore(resource());
        FutureTask<Boolean> request = new FutureTask<>(() -> Load.puts(url).write(SLOW));
        Thread.ofPlatform().daemon().start(request);
        await().atMost(Duration.ofMinutes(1)).until(() -> stored.contains(SLOW));

        FutureTask<Boolean> remove = new FutureTask<>(() -> {
            kit().remove(resourceWith("grace", "1m"));
            return true;
        });
        Thread.ofPlatform().daemon().start(remove);
        await().atMost(Duration.ofMinutes(1)).until(() -> kit().quickCheck(resource()) instanceof Health.Failed);
        answerTheSlowOne.complete(true);

        assertThat(request.get(1, TimeUnit.MINUTES)).isTrue();
        assertThat(remove.get(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void removeKillsAMasterThatDoesNotStopWithinTheGracePeriod() throws Exception {
        kit().restore(resource());
        Signals.process(Long.parseLong(Files.readString(pidFile).strip()), Signals.Signal.STOP);

        kit().remove(resourceWith("grace", "1s"));

        assertThat(((StandbyCheck) kit()).standbyCheck(resource())).isEmpty();
    }

    @Test
    void recoverLeavesAWrongAnswerToTheNextCheck() throws Exception {
        ContractContext resource = resourceWith("url", url + "of-the-backend");

        kit().recover(resource);

        assertThat(kit().quickCheck(resource))
                .isInstanceOf(Health.Failed.class)
                .asString()
                .contains("answers 201");
        kit().remove(resource);
    }

    @Test
    void aDeadBackendIsNoFailureOfHaproxy() throws Exception {
        kit().restore(resource());
        backend.stop(0);

        assertThat(kit().quickCheck(resource())).isEqualTo(Health.healthy());
    }

    @Test
    void aConfigurationThatHaproxyRefusesIsFoundEarlyAndNeverStarted() throws Exception {
        Preflight kit = (Preflight) kit();
        assertThat(kit.preflight(resource()))
                .extracting(Preflight.Finding::severity)
                .containsExactly(Preflight.Severity.OK);
        hinderTheNextRestore();

        assertThat(kit.preflight(resource())).singleElement().asString().contains("ERROR", "nonsense");
        assertThatThrownBy(() -> kit().restore(resource())).hasMessageContaining("nonsense");
    }

    @Test
    void itDoesNotShareItsPortWithAnHaproxyThatAnotherProgramStarted() throws Exception {
        ContractContext other = resourceWith("pid-file", pidFile + ".other");
        kit().restore(other);
        try {
            assertThatThrownBy(() -> kit().restore(resource()))
                    .hasMessageContaining("another HAProxy serves " + config);
            kit().remove(resource());

            assertThat(((StandbyCheck) kit()).standbyCheck(resource())).hasSize(1);
            assertThat(kit().quickCheck(other)).isEqualTo(Health.healthy());
        } finally {
            kit().remove(other);
        }
    }
}
