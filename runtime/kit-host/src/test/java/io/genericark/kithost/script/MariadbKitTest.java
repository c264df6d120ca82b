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
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code mariadb.py} with its data on a shared disk keeps the contract; broken by {@code kill -9} of the server. */
@Tag("long")
class MariadbKitTest extends SampleKitContract {

    private static Optional<MariadbServer> installed = Optional.empty();

    private final List<MariadbServer> servers = new ArrayList<>();

    MariadbKitTest() {
        super("mariadb");
    }

    @BeforeAll
    static void install(@TempDir Path directory) throws Exception {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        MariadbServer original = new MariadbServer(directory.resolve("disk"));
        original.install("");
        installed = Optional.of(original);
    }

    @Override
    Map<String, String> parameters(Path directory, int port) throws Exception {
        MariadbServer server = new MariadbServer(directory.resolve("disk"));
        server.copy(installed.orElseThrow());
        servers.add(server);
        Map<String, String> parameters = new HashMap<>(server.parameters());
        parameters.put("port", Integer.toString(port));
        return parameters;
    }

    private MariadbServer server() {
        return servers.getFirst();
    }

    @Override
    Optional<Path> pidFile() {
        return Optional.of(server().pidFile());
    }

    @Override
    protected void breakResource() throws Exception {
        Services.kill(server().pidFile());
    }

    @Override
    protected void hinderTheNextRestore() throws IOException {
        Files.writeString(server().config(), "nonsense\n", StandardOpenOption.APPEND);
    }

    @Test
    void aKillDuringInsertsLosesNoneThatWasAcknowledged() throws Exception {
        ContractContext resource = resource();
        kit().restore(resource);
        assertThat(kit().quickCheck(resource)).isEqualTo(Health.healthy());
        assertThat(((StandbyCheck) kit()).standbyCheck(resource)).hasSize(1);
        Load load = new Load();

        load.during(server()::inserts, this::breakResource);
        kit().recover(resource);
        ProcessHandle recovered =
                ProcessHandle.of(Services.pid(server().pidFile())).orElseThrow();
        load.during(
                server()::inserts,
                () -> Services.run("root", resource.letGoSteps().getFirst().command()));
        assertThat(recovered.onExit()).succeedsWithin(Duration.ofMinutes(1));
        assertThat(((StandbyCheck) kit()).standbyCheck(resource)).isEmpty();
        kit().restore(resource);

        assertThat(server().numbers()).containsAll(load.acknowledged());
    }

    @Test
    void aSettingThatCanLoseCommitsIsAWarningAndAFullServerIsNotFailed() throws Exception {
        kit().restore(resource());
        server().ask("set global innodb_flush_log_at_trx_commit = 2");
        assertThat(kit().quickCheck(resource()).toString()).contains("Healthy", "can lose commits");

        List<Load.Client> sessions = new ArrayList<>();
        try {
            do {
                sessions.add(server().inserts());
            } while (isServed(sessions.getLast(), sessions.size()));

            assertThat(kit().quickCheck(resource()).toString()).contains("Unknown", "Too many connections");
        } finally {
            for (Load.Client session : sessions) {
                session.close();
            }
        }
    }

    private static boolean isServed(Load.Client session, int number) {
        try {
            return session.write(Integer.toString(number));
        } catch (IOException refused) {
            return false;
        }
    }

    @Test
    void thePreflightFindsWhatWouldStopARestore() throws Exception {
        Preflight preflight = (Preflight) kit();
        assertThat(preflight.preflight(resource()).toString()).contains("OK", "runs as mysql");
        assertThat(preflight.preflight(resourceWith("program", "/no/mariadbd")).toString())
                .contains("ERROR", "/no/mariadbd does not run");
        assertThat(preflight.preflight(resourceWith("user", "no-such-user")).toString())
                .contains("ERROR", "no-such-user");

        hinderTheNextRestore();
        assertThat(preflight.preflight(resource()).toString()).contains("ERROR", "nonsense");
    }

    @Test
    void aStartEndsWhenTheServerRefusesTheKit() throws Exception {
        kit().restore(resource());
        server().ask("alter user mysql@localhost account lock");

        assertThatThrownBy(() -> kit().restore(resource()))
                .hasMessageContainingAll("refuses the session of this kit", "account is locked");
    }

    @Test
    void aFrozenServerIsUnanswered() throws Exception {
        kit().restore(resource());
        Services.freeze(Services.pid(server().pidFile()));

        Health seen = kit().quickCheck(resource());
        breakResource();

        assertThat(seen).isInstanceOf(Health.Unanswered.class);
    }

    @Test
    void aMemberResourceIsRefused() {
        assertThatThrownBy(() -> kit().restore(resourceWith("mode", "replication")))
                .hasMessageContaining("convert on 0.7.0 first");
        assertThat(server().pidFile()).doesNotExist();
    }

    @Test
    void removeEndsAServerWhoseDataWasDeleted() throws Exception {
        kit().restore(resource());
        long pid = Services.pid(server().pidFile());
        Services.run("mysql", List.of("rm", "-rf", server().data().toString()));

        kit().remove(resource());

        assertThat(Services.runs(pid)).isFalse();
    }

    @Test
    void aMissingSocketDirectoryIsCreated() throws Exception {
        ContractContext resource = resourceWith(
                "socket", server().data().resolveSibling("run/socket").toString());

        kit().restore(resource);

        assertThat(kit().quickCheck(resource)).isEqualTo(Health.healthy());
    }

    @Test
    void aServerThatDoesNotStartSaysWhy() throws Exception {
        hinderTheNextRestore();
        assertThatThrownBy(() -> kit().restore(resource())).hasMessageContaining("unknown option '--nonsense'");

        ContractContext unmounted = resourceWith("data-directory", server().data() + "-unmounted");
        assertThatThrownBy(() -> kit().restore(unmounted)).hasMessageContaining("disk is mounted");
    }
}
