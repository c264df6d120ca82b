package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.KitException;
import io.genericark.api.Preflight;
import io.genericark.api.StandbyCheck;
import io.genericark.kitclient.protocol.Python;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The sample for PostgreSQL with its data on a shared disk keeps the contract; broken by {@code kill -9} of the server. */
abstract class PostgresqlContract extends SampleKitContract {

    private static final String USER = "postgres";
    private static final int SESSIONS = 4;

    /** A psql to which the server answers in another language: without a session its messages arrive as question marks. */
    private static final String FOREIGN = """
            #!/bin/sh
            errors=$(mktemp)
            @PROGRAMS@/psql "$@" 2>"$errors"
            code=$?
            sed 's/FATAL: .*/FATAL:  ???????/' "$errors" >&2
            rm "$errors"
            exit $code
            """;

    private Path data = Path.of("");

    PostgresqlContract(Python python) {
        super("postgresql", python);
    }

    @Override
    Map<String, String> parameters(Path directory, int port) throws Exception {
        Services.need(Services.POSTGRESQL, "postgresql-15");
        Services.needRoot();
        Path home = Files.createDirectory(directory.resolve("disk"));
        Files.setOwner(
                home, home.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER));
        data = home.resolve("data");
        String initdb = Services.POSTGRESQL.resolve("initdb").toString();
        Services.run(USER, List.of(initdb, "-D", data.toString(), "-U", USER, "-A", "trust", "--no-sync"));
        return Map.of(
                "bin-directory", foreignPrograms(directory).toString(),
                "data-directory", data.toString(),
                "port", Integer.toString(port),
                "socket-directory", home.toString());
    }

    private static Path foreignPrograms(Path directory) throws IOException {
        Path programs = Files.createDirectory(directory.resolve("bin"));
        for (String name : List.of("pg_ctl", "pg_isready", "pg_controldata")) {
            executable(programs.resolve(name), "#!/bin/sh\nexec @PROGRAMS@/" + name + " \"$@\"\n");
        }
        executable(programs.resolve("psql"), FOREIGN);
        return programs;
    }

    private static void executable(Path file, String text) throws IOException {
        Files.writeString(file, text.replace("@PROGRAMS@", Services.POSTGRESQL.toString()));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @Override
    Optional<Path> pidFile() {
        return Optional.of(postmaster());
    }

    private Path postmaster() {
        return data.resolve("postmaster.pid");
    }

    @Override
    protected void breakResource() throws Exception {
        Services.kill(postmaster());
    }

    @Override
    protected void hinderTheNextRestore() throws IOException {
        Files.writeString(data.resolve("postgresql.conf"), "nonsense\n");
    }

    @Test
    void aPidFileOfAnotherNodeDoesNotKeepItFromStarting() throws Exception {
        long somebody = ProcessHandle.current().pid();
        Files.writeString(postmaster(), somebody + "\n" + data + "\n1\n");
        Files.setOwner(postmaster(), Files.getOwner(data));

        kit().restore(resource());

        assertThat(kit().quickCheck(resource())).isInstanceOf(Health.Healthy.class);
        assertThat(Services.pid(postmaster())).isNotEqualTo(somebody);
    }

    @Test
    void theNextCheckNamesAnErrorInAFileAndAParameterWithoutEffect() throws Exception {
        kit().restore(resource());
        Path file = data.resolve("postgresql.conf");
        Files.writeString(
                file, "shared_buffers = 20MB\n", StandardOpenOption.APPEND); // awaits a restart, which is no error
        assertThat(kit().quickCheck(resource())).isEqualTo(Health.healthy());
        assertThat(kit().quickCheck(resourceWith("settings", "work_mem = 7MB")).toString())
                .contains("Healthy", "settings has no effect");

        Files.setPosixFilePermissions(data.resolve("pg_hba.conf"), PosixFilePermissions.fromString("---------"));
        assertThat(kit().quickCheck(resource())).isInstanceOf(Health.Healthy.class);

        Files.writeString(file, "work_mm = 1\n", StandardOpenOption.APPEND);
        assertThat(kit().quickCheck(resource()).toString())
                .contains(
                        "Healthy",
                        file + " has an error in line "
                                + Files.readAllLines(file).size());
    }

    @Test
    void aServerWithoutAFreeSessionOrOnItsWayIsUnknownInEveryLanguage() throws Exception {
        Files.writeString(
                data.resolve("postgresql.conf"),
                "max_connections = " + SESSIONS + "\nsuperuser_reserved_connections = 0\n",
                StandardOpenOption.APPEND);
        kit().restore(resource());
        String port = resource().parameters().text("port");
        String psql = Services.POSTGRESQL.resolve("psql").toString();
        for (int i = 0; i < SESSIONS; i++) {
            var _ = new ProcessBuilder(
                            psql,
                            "-h",
                            data.resolveSibling(".").toString(),
                            "-p",
                            port,
                            "-U",
                            USER,
                            "-c",
                            "select pg_sleep(600)")
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        }

        await().atMost(Duration.ofMinutes(1)).until(() -> isUnknown("no session left"));
        String pgCtl = Services.POSTGRESQL.resolve("pg_ctl").toString();
        Services.run(USER, List.of(pgCtl, "-D", data.toString(), "-m", "smart", "-W", "stop"));
        await().atMost(Duration.ofMinutes(1)).until(() -> isUnknown("starting or stopping"));
    }

    /** Whether a check could not tell, for this reason; it never sees a failure. */
    private boolean isUnknown(String why) throws Exception {
        Health seen = kit().quickCheck(resource());
        assertThat(seen).isNotInstanceOf(Health.Failed.class);
        return seen instanceof Health.Unknown(String reason) && reason.contains(why);
    }

    @Test
    void aVersionBelow15IsRefusedAtOnce() throws Exception {
        Files.writeString(data.resolve("PG_VERSION"), "13\n");
        Path programs = Path.of(resource().parameters().text("bin-directory"));
        executable(programs.resolve("postgres"), "#!/bin/sh\necho 'postgres (PostgreSQL) 13.20'\n");

        assertThat(((Preflight) kit()).preflight(resource()).toString())
                .contains("ERROR", "15 or later", "postgresql:16/server");
        assertThatThrownBy(() -> kit().restore(resource()))
                .hasMessageContaining("needs PostgreSQL 15 or later, not 13");
    }

    @Test
    void aStartEndsWhenTheServerRefusesTheKit() throws Exception {
        Files.writeString(data.resolve("pg_hba.conf"), "local all all reject\n");

        assertThatThrownBy(() -> kit().restore(resource()))
                .isInstanceOfSatisfying(
                        KitException.class, e -> assertThat(e.kind()).isEqualTo(KitException.Kind.DENIED))
                .hasMessageContainingAll("refuses the session of this kit", "FATAL");
    }

    @Test
    void recoverReplacesAFrozenPostmaster() throws Exception {
        kit().restore(resource());
        long frozen = Services.pid(postmaster());
        Services.freeze(frozen);
        assertThat(kit().quickCheck(resource())).isInstanceOf(Health.Unanswered.class);

        kit().recover(resource());

        assertThat(Services.runs(frozen)).isFalse();
        assertThat(kit().quickCheck(resource())).isEqualTo(Health.healthy());
    }

    @Test
    void removeEndsAServerWhoseDataWasDeleted() throws Exception {
        kit().restore(resource());
        long server = Services.pid(postmaster());
        Services.run(USER, List.of("rm", "-rf", data.toString()));

        kit().remove(resource());

        assertThat(Services.runs(server)).isFalse();
    }

    @Test
    void itStartsOnADiskWhoseTopDirectoryBelongsToRoot() throws Exception {
        Path disk = data.resolveSibling(".");
        Path sockets = Services.directoryOf(USER, disk.resolve("sockets"));
        Services.run("root", List.of("chown", "root", disk.toString()));
        ContractContext resource = resourceWith("socket-directory", sockets.toString());

        kit().restore(resource);

        assertThat(kit().quickCheck(resource)).isEqualTo(Health.healthy());
    }

    @Test
    void onAStandbyItIsReportedWhileItRuns() throws Exception {
        StandbyCheck kit = (StandbyCheck) kit();
        assertThat(kit.standbyCheck(resource())).isEmpty();
        kit().restore(resource());

        assertThat(kit.standbyCheck(resource())).singleElement().satisfies(finding -> {
            assertThat(finding.what()).isEqualTo("PostgreSQL runs in " + data);
            assertThat(finding.next()).endsWith("/pg_ctl -D " + data + " -m fast stop");
        });
    }

    @Test
    void itsLetGoStepEndsTheServerWithAllItsProcesses() throws Exception {
        ContractContext resource = resource();
        kit().restore(resource);
        List<ProcessHandle> children = ProcessHandle.of(Services.pid(postmaster()))
                .orElseThrow()
                .children()
                .toList();
        assertThat(children).isNotEmpty();

        Services.run("root", resource.letGoSteps().getFirst().command());

        for (ProcessHandle child : children) {
            child.onExit().join();
        }
        assertThat(kit().quickCheck(resource())).isInstanceOf(Health.Failed.class);
    }
}
