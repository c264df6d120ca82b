package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The kit for Samba keeps the contract. It is broken by killing the main process of smbd. */
@Tag("long")
class SambaKitTest extends FileServerContract {

    private Path home = Path.of("");

    SambaKitTest() {
        super("samba");
    }

    @Override
    Map<String, String> parameters(Path directory, int port) throws Exception {
        Services.need(Path.of("/usr/sbin/smbd"), "samba");
        Services.need(Path.of("/usr/bin/smbclient"), "smbclient");
        Services.needRoot();
        home = directory;
        Path config = Files.writeString(directory.resolve("smb.conf"), """
                [global]
                load printers = no
                disable spoolss = yes
                [files]
                path = @SHARE@
                guest ok = yes
                read only = no
                force user = root
                [staff]
                path = @SHARE@
                """.replace(
                "@SHARE@", Files.createDirectory(directory.resolve("a share")).toString()));
        return Map.of(
                "config", config.toString(),
                "state-directory",
                        Files.createDirectory(directory.resolve("state")).toString(),
                "run-directory", directory.resolve("run").toString(),
                "server-name", "FILES",
                "address", "127.0.0.1",
                "port", Integer.toString(port),
                "share", "files");
    }

    @Override
    Optional<Path> pidFile() {
        return Optional.of(home.resolve("run/smbd.pid"));
    }

    @Override
    Path share() {
        return home.resolve("a share");
    }

    @Override
    List<String> upload(Path file, String name) throws Exception {
        return client("files", "%", "put " + file + " " + name);
    }

    @Override
    String download(String name) throws Exception {
        Path copy = home.resolve("copy");
        smbclient("files", "%", "get " + name + " " + copy);
        return Files.readString(copy);
    }

    @Test
    void accountsMoveWithTheDisk() throws Exception {
        kit().restore(resource());
        String add = "printf 'word\\nword\\n' | smbpasswd -c \"$0\" -s -a root";
        Services.run(
                "root", List.of("sh", "-c", add, home.resolve("run/smb.conf").toString()));
        kit().remove(resource());

        ContractContext next = with("run-directory", home.resolve("next").toString());
        try {
            kit().restore(next);
            assertThat(smbclient("staff", "root%word", "volume")).contains("staff");
        } finally {
            kit().remove(next);
        }
    }

    @Test
    void aRefusedAccountIsAWarningAndALostShareAFailure() throws Exception {
        kit().restore(resource());
        assertThat(kit().quickCheck(with("share", ""))).isEqualTo(Health.healthy());
        assertThat(kit().quickCheck(with("share", "staff")))
                .isInstanceOfSatisfying(
                        Health.Healthy.class,
                        healthy -> assertThat(healthy.warning().orElseThrow()).contains("Samba refuses guests"));

        Files.delete(home.resolve("a share"));
        assertThat(kit().quickCheck(resource())).isInstanceOf(Health.Failed.class);
    }

    @Test
    void aConfigurationThatIsMissingOrRefusedIsNeverStarted() throws Exception {
        Files.writeString(home.resolve("smb.conf"), "[global]\nsecurity = nonsense\n");
        assertThatThrownBy(() -> kit().restore(resource())).hasMessageContaining("nonsense");

        Files.delete(home.resolve("smb.conf"));
        assertThatThrownBy(() -> kit().restore(resource())).hasMessageContaining("smb.conf does not exist");
    }

    @Test
    void itsLetGoStepEndsTheProcessesOfClientsToo() throws Exception {
        ContractContext resource = resource();
        kit().restore(resource);
        try (var _ = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(parameter("port")))) {
            smbclient("files", "%", "volume"); // so the first connection has its process
            breakResource();

            Services.run("root", resource.letGoSteps().getFirst().command());

            await().atMost(Duration.ofSeconds(30))
                    .until(() -> ProcessHandle.allProcesses()
                            .noneMatch(
                                    each -> each.info().commandLine().orElse("").contains("=" + home + "/run/")));
        }
    }

    /** Listing the shares starts samba-dcerpcd and its workers, which outlive smbd and have a session of their own. */
    @Test
    void removeLeavesNothingOpenWhileAClientHoldsAFile() throws Exception {
        Files.writeString(share().resolve("held"), "text");
        kit().restore(resource());
        List<String> interactive = client("files", "%", "").subList(0, 8);
        Process holder = new ProcessBuilder(interactive)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            holder.outputWriter().append("open held\n").flush();
            Services.run(
                    "root",
                    Stream.concat(interactive.stream(), Stream.of("-L", "127.0.0.1"))
                            .toList());
            await().atMost(Duration.ofMinutes(2)).until(() -> openFiles().contains("/held"));
            breakResource();

            kit().remove(resource());

            assertThat(openFiles()).isEmpty();
        } finally {
            holder.destroyForcibly();
        }
    }

    /** The files that any process has open in the share and the state directory. */
    private String openFiles() throws Exception {
        String list = "ls -l /proc/[0-9]*/fd /proc/[0-9]*/cwd 2>/dev/null | grep -F -e \"$0\" -e \"$1\"; :";
        return Services.run("root", List.of("sh", "-c", list, share().toString(), parameter("state-directory")));
    }

    private String smbclient(String share, String account, String command) throws Exception {
        return Services.run("root", client(share, account, command));
    }

    private List<String> client(String share, String account, String command) throws Exception {
        String config = home.resolve("run/client.conf").toString();
        return List.of(
                "smbclient",
                "//127.0.0.1/" + share,
                "-p",
                parameter("port"),
                "-s",
                config,
                "-U",
                account,
                "-c",
                command);
    }
}
