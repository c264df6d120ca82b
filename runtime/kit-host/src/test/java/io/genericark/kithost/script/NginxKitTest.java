package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.KitException;
import io.genericark.api.Preflight;
import io.genericark.api.StandbyCheck;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The sample for nginx keeps the contract. It is broken by killing the master, which leaves a worker that still serves. */
class NginxKitTest extends SampleKitContract {

    private Path config = Path.of("");
    private Path pidFile = Path.of("");
    private int port;

    NginxKitTest() {
        super("nginx");
    }

    @Override
    Map<String, String> parameters(Path directory, int free) throws Exception {
        Services.need(Services.NGINX, "nginx-light");
        config = directory.resolve("nginx.conf");
        pidFile = directory.resolve("nginx.pid");
        port = free;
        Files.writeString(config, """
                worker_processes 1;
                pid @DIR@/nginx.pid;
                error_log @DIR@/error.log;
                events {}
                http {
                  access_log off;
                  client_body_temp_path @DIR@/body; proxy_temp_path @DIR@/proxy; fastcgi_temp_path @DIR@/fastcgi;
                  uwsgi_temp_path @DIR@/uwsgi; scgi_temp_path @DIR@/scgi;
                  server {
                    listen 127.0.0.1:@PORT@;
                    location / { return 200 "here"; }
                    location /uploads/ { root @DIR@; dav_methods PUT; }
                  }
                }
                """.replace("@DIR@", directory.toString()).replace("@PORT@", Integer.toString(port)));
        return Map.of(
                "config", config.toString(),
                "pid-file", pidFile.toString(),
                "url", "http://127.0.0.1:" + port + "/");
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
        Files.writeString(config, "nonsense;\n");
    }

    @Test
    void workersOfAKilledMasterAreSeenAndEnded() throws Exception {
        kit().restore(resource());
        breakResource();

        assertThat(kit().quickCheck(resource()))
                .isInstanceOfSatisfying(
                        Health.Failed.class,
                        failed -> assertThat(failed.reason()).contains("1 workers of it still serve"));
        assertThat(isServed()).isTrue();
        assertThat(((StandbyCheck) kit()).standbyCheck(resource()))
                .singleElement()
                .satisfies(finding -> assertThat(finding.what()).contains("without a master"));

        kit().remove(resource());
        assertThat(isServed()).isFalse();
    }

    @Test
    void recoverReplacesAFrozenServerWithinItsTimeout() throws Exception {
        kit().restore(resource());
        var master = ProcessHandle.of(Services.pid(pidFile)).orElseThrow();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> master.children().findAny().isPresent());
        Services.freeze(master.pid());
        Services.freeze(master.children().findAny().orElseThrow().pid());
        assertThat(kit().quickCheck(resource())).isInstanceOf(Health.Unanswered.class);

        kit().recover(resource().within(kit().descriptor().timeouts().recover()));

        assertThat(kit().quickCheck(resource())).isEqualTo(Health.healthy());
    }

    @Test
    void recoverDoesNotWaitForAnAnswerThatARestartHasNotBrought() throws Exception {
        kit().restore(resource());
        Files.writeString(config, Files.readString(config).replace("return 200", "return 500"));
        breakResource();

        kit().recover(resource());

        assertThat(kit().quickCheck(resource()))
                .isInstanceOfSatisfying(
                        Health.Failed.class,
                        failed -> assertThat(failed.reason()).contains("answers 500"));
    }

    @Test
    void recoverWaitsForABackend() throws Exception {
        kit().restore(resource());
        Path down = Files.createFile(config.resolveSibling("down"));
        Path requests = Files.createFile(config.resolveSibling("requests"));
        String failing = "access_log %s; if (-f %s) { return 502; } return 200".formatted(requests, down);
        Files.writeString(config, "user root;\n" + Files.readString(config).replace("return 200", failing));
        breakResource();
        var backend = new FutureTask<>(() -> {
            await().atMost(Duration.ofMinutes(1)).until(() -> Files.size(requests) > 0);
            return Files.deleteIfExists(down);
        });
        Thread.ofPlatform().start(backend);

        kit().recover(resource());

        assertThat(down).doesNotExist();
        assertThat(backend.get()).isTrue();
    }

    @Test
    void itsLetGoStepEndsMasterAndWorkers() throws Exception {
        ContractContext resource = resource();
        kit().restore(resource);

        Services.run("root", resource.letGoSteps().getFirst().command());

        await().atMost(Duration.ofSeconds(30)).until(() -> !isServed()); // what was killed is soon dead
        await().atMost(Duration.ofSeconds(30)).until(() -> kit().quickCheck(resource()) instanceof Health.Stopped);
    }

    @Test
    void aConfigurationThatNginxRefusesIsNeverStarted() throws Exception {
        Files.writeString(config, "nonsense;\n");

        assertThatThrownBy(() -> kit().restore(resource()))
                .isInstanceOf(KitException.class)
                .hasMessageContaining("unknown directive \"nonsense\"");
    }

    @Test
    void thePreflightTellsABadConfigurationFromAMissingDisk() throws Exception {
        Preflight preflight = (Preflight) kit();
        assertThat(preflight.preflight(resource()).toString()).contains("OK");
        assertThat(preflight.preflight(resourceWith("program", "/no/nginx")).toString())
                .contains("ERROR", "/no/nginx does not run");

        hinderTheNextRestore();
        assertThat(preflight.preflight(resource()).toString()).contains("ERROR", "nonsense");
        Files.delete(config);
        assertThat(preflight.preflight(resource()).toString()).contains("ABSENT");
    }

    /** Debian starts nginx without -c, so its command line does not name the configuration. */
    @Test
    void anNginxThatAnotherProgramStartedIsReportedAndLeftAlone() throws Exception {
        Path link = Files.createSymbolicLink(config.resolveSibling("other.conf"), config);
        ContractContext other = resourceWith("config", link.toString());
        kit().restore(other);
        try {
            assertThatThrownBy(() -> kit().restore(resource())).hasMessageContaining("another nginx uses " + pidFile);
            kit().remove(resource());

            assertThat(((StandbyCheck) kit()).standbyCheck(resource()))
                    .singleElement()
                    .satisfies(finding -> assertThat(finding.next()).isEqualTo("systemctl disable --now nginx"));
            assertThat(isServed()).isTrue();
        } finally {
            kit().remove(other);
        }
    }

    @Test
    @Tag("long")
    void aKillDuringUploadsLosesNoneThatWasAcknowledged() throws Exception {
        Path uploads = Files.createDirectory(config.resolveSibling("uploads"));
        Files.setPosixFilePermissions(uploads, PosixFilePermissions.fromString("rwxrwxrwx"));
        kit().restore(resource());
        Load load = new Load();

        load.during(() -> Load.puts("http://127.0.0.1:" + port + "/uploads/"), () -> {
            breakResource();
            kit().recover(resource());
        });
        load.during(() -> Load.puts("http://127.0.0.1:" + port + "/uploads/"), () -> kit().remove(resource()));

        assertThat(load.acknowledged())
                .allSatisfy(number -> assertThat(uploads.resolve(number)).hasContent(number));
    }

    private boolean isServed() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }
}
