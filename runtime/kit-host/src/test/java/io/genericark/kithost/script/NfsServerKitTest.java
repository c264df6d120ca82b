package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.Preflight;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The kit for an NFS server keeps the contract, with NFS-Ganesha and the client of libnfs. It is broken by killing the server. */
@Tag("long")
class NfsServerKitTest extends FileServerContract {

    private Path home = Path.of("");

    NfsServerKitTest() {
        super("nfs-server");
    }

    static void needGanesha() {
        Services.need(Path.of("/usr/bin/ganesha.nfsd"), "nfs-ganesha nfs-ganesha-vfs");
        Services.needRoot();
        Services.needNo(
                Path.of("/run/rpcbind.sock"),
                "Ganesha would change this machine's rpcbind; systemctl stop rpcbind.socket rpcbind");
    }

    @Override
    Map<String, String> parameters(Path directory, int port) throws Exception {
        needGanesha();
        Services.need(Path.of("/usr/bin/nfs-cp"), "libnfs-utils");
        home = directory;
        return Map.of(
                "directories",
                Files.createDirectory(directory.resolve("files")) + ","
                        + Files.createDirectory(directory.resolve("more files")),
                "state-directory",
                Files.createDirectory(directory.resolve("state")).toString(),
                "run-directory",
                directory.resolve("run").toString(),
                "clients",
                "127.0.0.0/8",
                "squash",
                "none",
                "lease",
                "5s",
                "address",
                "127.0.0.1",
                "port",
                Integer.toString(port));
    }

    @Override
    Optional<Path> pidFile() {
        return Optional.of(home.resolve("run/ganesha.pid"));
    }

    @Override
    Path share() {
        return home.resolve("files");
    }

    @Override
    List<String> upload(Path file, String name) throws Exception {
        return List.of("nfs-cp", file.toString(), url(name));
    }

    @Override
    String download(String name) throws Exception {
        return Services.run("root", List.of("nfs-cat", url(name)));
    }

    @Test
    void aDirectoryThatIsNotExportedFailsTheCheck() throws Exception {
        kit().restore(resource());

        assertThat(kit().quickCheck(with("directories", home.resolve("other").toString())))
                .isInstanceOfSatisfying(
                        Health.Failed.class,
                        failed -> assertThat(failed.reason()).contains("other: it is not exported"));
    }

    @Test
    void checksNeedNoAccessToContentsAndRegisterNoClient() throws Exception {
        Files.writeString(home.resolve("files/secret"), "text");
        ContractContext resource = with("clients", "192.0.2.0/24");
        kit().restore(resource);

        assertThat(kit().quickCheck(resource)).isEqualTo(Health.healthy());
        try (Stream<Path> clients = Files.list(home.resolve("state/v4recov"))) {
            assertThat(clients).isEmpty();
        }
        assertThatThrownBy(() -> download("secret")).isInstanceOf(IOException.class);
    }

    @Test
    void eachStartHasALaterEpochWhateverTheClockSays() throws Exception {
        Files.writeString(home.resolve("state/epoch"), "4000000000\n");

        kit().restore(resource());

        assertThat(ProcessHandle.of(Services.pid(pidFile().orElseThrow()))
                        .orElseThrow()
                        .info()
                        .commandLine()
                        .orElseThrow())
                .endsWith("-E 4000000001");
    }

    @Test
    void clientsMustBeAddressesAndCannotReachTheState() {
        assertThatThrownBy(() -> kit().restore(with("clients", "*; }"))).hasMessageContaining("clients cannot be used");
        assertThatThrownBy(() -> kit().restore(with("directories", home.toString())))
                .hasMessageContaining("state-directory cannot be used");
    }

    @Test
    void aPathWithASymbolicLinkIsExportedUnderItsOwnName() throws Exception {
        Files.move(home.resolve("files"), home.resolve("release-2"));
        Files.createSymbolicLink(home.resolve("files"), Path.of("release-2"));
        Files.writeString(home.resolve("release-2/name"), "text");

        kit().restore(resource());

        assertThat(download("name")).isEqualTo("text");
    }

    @Test
    void aSymbolicLinkDoesNotHideThatTheStateIsExported() throws Exception {
        Files.move(home.resolve("state"), home.resolve("files/state"));
        Files.createSymbolicLink(home.resolve("state"), Path.of("files/state"));

        assertThat(((Preflight) kit()).preflight(resource()))
                .extracting(Preflight.Finding::severity, Preflight.Finding::what)
                .containsExactly(tuple(Preflight.Severity.WARNING, "state-directory should be changed"));
        Files.writeString(home.resolve("files/name"), "text");
        kit().restore(resource());
        assertThat(download("name")).isEqualTo("text");
    }

    @Test
    void clientsMayHaveIpv6Addresses() throws Exception {
        Files.writeString(home.resolve("files/name"), "text");
        Map<String, String> parameters = new HashMap<>(resource().parameters().asTexts());
        parameters.putAll(Map.of("address", "::1", "clients", "fd00::/64,2001:db8::/112,::/127"));

        kit().restore(ContractContext.open(kit(), resource().tag(), parameters));

        assertThat(Services.run("root", List.of("nfs-cat", url("name").replace("127.0.0.1", "::1"))))
                .isEqualTo("text");
        assertThat(((Preflight) kit()).preflight(with("clients", "2001:db8::/112")))
                .extracting(Preflight.Finding::what)
                .contains("clients should be changed");
    }

    private String url(String name) throws Exception {
        return "nfs://127.0.0.1" + home.resolve("files").resolve(name) + "?version=4&nfsport=" + parameter("port");
    }
}
