package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.Preflight;
import io.genericark.api.StandbyCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code redis.mjs} keeps the contract; broken by {@code kill -9} of the server. */
@Tag("long")
class RedisKitTest extends SampleKitContract {

    private static final String PASSWORD = "it's $ecret";
    private static final String BASE = "bind 127.0.0.1\nrequirepass \"" + PASSWORD + "\"\n";

    private Path data = Path.of("");
    private String port = "";

    RedisKitTest() {
        super("redis");
    }

    @Override
    Map<String, String> parameters(Path directory, int free) throws Exception {
        Services.need(Services.REDIS, "redis-server");
        Services.needRoot();
        data = Services.directoryOf("redis", directory.resolve("the data"));
        port = Integer.toString(free);
        configure("appendonly yes\nappendfsync always\n");
        return Map.of("data-directory", data.toString(), "port", port, "password", PASSWORD);
    }

    private void configure(String lines) throws IOException {
        Files.writeString(data.resolve("redis.conf"), BASE + lines);
    }

    @Override
    Optional<Path> pidFile() {
        return Optional.of(data.resolve("redis.pid"));
    }

    @Override
    protected void breakResource() throws Exception {
        Services.kill(data.resolve("redis.pid"));
    }

    @Override
    protected void hinderTheNextRestore() throws IOException {
        configure("nonsense\n");
    }

    @Test
    void aKillDuringWritesLosesNoneThatWasAcknowledged() throws Exception {
        ContractContext resource = resource();
        kit().restore(resource);
        assertThat(kit().quickCheck(resource)).isEqualTo(Health.healthy());
        Load load = new Load();

        load.during(this::client, this::breakResource);
        kit().recover(resource);
        load.during(
                this::client,
                () -> Services.run("root", resource.letGoSteps().getFirst().command()));
        assertThat(kit().quickCheck(resource)).isNotInstanceOf(Health.Healthy.class);
        kit().restore(resource);

        assertThat(ask("SMEMBERS", "numbers").lines()).containsAll(load.acknowledged());
    }

    @Test
    void aServerThatOnlySavesSnapshotsHasAWarningAndSavesWhenItIsRemoved() throws Exception {
        configure("save 3600 1\n");
        kit().restore(resource());
        ask("SET", "word", "kept");

        assertThat(kit().quickCheck(resource()).toString()).contains("Healthy", "can lose acknowledged writes");
        assertThat(kit().quickCheck(resourceWith("durable", "false"))).isEqualTo(Health.healthy());

        kit().remove(resource());
        kit().restore(resource());
        assertThat(ask("GET", "word")).isEqualTo("kept\n");
    }

    @Test
    void aChildThatStillSavesIsEndedWithItsKilledServer() throws Exception {
        configure("rdb-key-save-delay 600000000\n");
        kit().restore(resource());
        ask("SET", "word", "slow");
        ask("BGSAVE");
        breakResource();
        assertThat(((StandbyCheck) kit()).standbyCheck(resource())).hasSize(1);

        kit().remove(resource());

        assertThat(((StandbyCheck) kit()).standbyCheck(resource())).isEmpty();
    }

    @Test
    void removeEndsAServerWhoseDataWasDeleted() throws Exception {
        kit().restore(resource());
        long server = Services.pid(data.resolve("redis.pid"));
        Services.run("root", List.of("rm", "-rf", data.toString()));
        assertThat(kit().quickCheck(resource())).isInstanceOf(Health.Failed.class);

        kit().remove(resource());

        assertThat(Services.runs(server)).isFalse();
    }

    @Test
    void aLogThatLinksToAFileOfRootIsNotQuoted() throws Exception {
        Path ofRoot = Files.writeString(data.resolveSibling("of-root"), "only for root\n");
        Files.setPosixFilePermissions(ofRoot, PosixFilePermissions.fromString("rw-------"));
        Services.link("redis", data.resolve("redis.log"), ofRoot);

        assertThatThrownBy(() -> kit().restore(resourceWith("program", "/bin/true")))
                .hasMessageContaining("Redis ended")
                .hasMessageNotContaining("only for root");
    }

    @Test
    void aStartEndsWhenTheReadyServerListensElsewhere() {
        assertThatThrownBy(() -> kit().restore(resourceWith("address", "127.0.0.2")))
                .hasMessageContainingAll("Connection refused", "address=ADDRESS");
    }

    @Test
    void aFrozenServerIsUnanswered() throws Exception {
        kit().restore(resource());
        Services.freeze(Services.pid(data.resolve("redis.pid")));

        Health seen = kit().quickCheck(resource());
        breakResource();

        assertThat(seen).isInstanceOf(Health.Unanswered.class);
    }

    @Test
    void aWrongPasswordIsNoFailureOfTheServer() throws Exception {
        kit().restore(resource());
        ContractContext wrong = resourceWith("password", "another");

        assertThat(kit().quickCheck(wrong)).isInstanceOf(Health.Unknown.class);
        assertThatThrownBy(() -> kit().restore(wrong)).hasMessageContaining("password=secret:NAME");
    }

    @Test
    void itNeverStartsWithoutItsDiskOrWithABadConfiguration() throws Exception {
        configure("nonsense\n");
        assertThatThrownBy(() -> kit().restore(resource())).hasMessageContaining("redis.conf, line 3: Bad directive");

        Files.delete(data.resolve("redis.conf"));
        assertThatThrownBy(() -> kit().restore(resource())).hasMessageContaining("disk is mounted");
    }

    @Test
    void anotherRedisOnItsPortIsNotTakenForIt() throws Exception {
        kit().restore(resource());
        Path other = Services.directoryOf("redis", data.resolveSibling("other"));
        Files.writeString(other.resolve("redis.conf"), BASE);
        ContractContext second = resourceWith("data-directory", other.toString());

        assertThatThrownBy(() -> kit().restore(second)).hasMessageContaining(port);

        kit().remove(second);
        assertThat(kit().quickCheck(resource())).isEqualTo(Health.healthy());
    }

    @Test
    void aServerOfAnotherNameIsFoundAndStopped() throws Exception {
        Path program = Files.createSymbolicLink(data.resolveSibling("redis6-server"), Services.REDIS);
        ContractContext resource = resourceWith("program", program.toString());
        kit().restore(resource);
        long server = Services.pid(data.resolve("redis.pid"));
        assertThat(kit().quickCheck(resource)).isEqualTo(Health.healthy());

        kit().remove(resource);

        assertThat(Services.runs(server)).isFalse();
    }

    @Test
    void thePreflightFindsWhatWouldStopARestore() throws Exception {
        Preflight preflight = (Preflight) kit();
        assertThat(preflight.preflight(resource()).toString()).contains("OK", "runs as redis");
        assertThat(preflight
                        .preflight(resourceWith("program", "/no/redis-server"))
                        .toString())
                .contains("ERROR", "does not run");
        assertThat(preflight.preflight(resourceWith("user", "nobody")).toString())
                .contains("ERROR", "nobody cannot read");

        Files.delete(data.resolve("redis.conf"));
        assertThat(preflight.preflight(resource()).toString()).contains("ABSENT");
    }

    private List<String> cli(String... command) {
        List<String> argv = new ArrayList<>(List.of("env", "REDISCLI_AUTH=" + PASSWORD, "redis-cli", "-p", port));
        argv.addAll(List.of(command));
        return argv;
    }

    private String ask(String... command) throws Exception {
        return Services.run("redis", cli(command));
    }

    private Load.Client client() throws IOException {
        return Load.session(new ProcessBuilder(cli()), number -> "SADD numbers " + number, "1");
    }
}
