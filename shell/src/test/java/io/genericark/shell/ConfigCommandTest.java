package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminReply;
import io.genericark.config.ConfigFile;
import io.genericark.config.ConfigRefusedException;
import io.genericark.core.Message;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.NodeConfigFile;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Exit;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConfigCommandTest extends WithWebService {
    private static final String GOOD = """
            ark.cluster { name = demo, key-file = cluster.key }
            ark.node.name = node-b
            ark.nodes = [{ name = node-b, address = "10.0.0.2:7400", paths = ["10.0.0.2:7401"] }]
            """;

    private Path file() {
        return dir.resolve("ark.conf");
    }

    @BeforeEach
    void runWithTheFile() throws IOException, ConfigRefusedException {
        Files.setPosixFilePermissions(
                Files.writeString(dir.resolve("cluster.key"), "0123456789abcdef0123456789abcdef\n"),
                PosixFilePermissions.fromString("rw-------"));
        cluster.configuration =
                ConfigFile.load(Files.writeString(file(), GOOD)).config().text();
        cluster.configurationFile = file().toString();
    }

    @Test
    void showPrintsTheKeysAndKeepsTheReleasedFields() {
        assertThat(ark("config show").out()).contains("\nark.cluster.name = demo\n");
        assertThat(ark("config show -o json").out())
                .contains(
                        "\"timing\":\"250 ms",
                        "\"configuration\":\"ark.",
                        "\"file\":\"" + file(),
                        "\"settings\":{\"ark\":{",
                        "\"python\":\"auto\"");
    }

    @Test
    void checkNamesWhatARestartWouldChange() throws IOException {
        assertThat(ark("config check").out()).doesNotContain("error:", "other values");

        Files.writeString(file(), GOOD + "ark.log.level = debug\n");

        assertThat(ark("config check").out())
                .contains("the running node has other values of ark.log.level.", "/opt/ark/systemd/restart");
    }

    @Test
    void checkFindsErrorsInTheFileAndInItsAlerts() throws IOException {
        var other = Files.writeString(dir.resolve("new.conf"), GOOD + "ark.log.levle = debug\n");
        var ran = ark("config check " + other);
        assertThat(ran.code()).isEqualTo(Exit.FAILED.code());
        assertThat(ran.out()).contains("new.conf", "levle", "errors: 1");

        Files.writeString(dir.resolve("alerts.conf"), "destinations = [{ type = pigeon }]");
        assertThat(ark("config check -o json").out())
                .contains("ark.config-check/1", "pigeon", "\"severity\":\"ERROR\"");
        assertThat(ark("config check " + dir.resolve("none.conf")).code()).isEqualTo(Exit.NOT_FOUND.code());
    }

    @Test
    void theUsualFileIsNotReadSilentlyWhenTheNodeFailsToAnswer() {
        cluster.answerNext(new AdminReply.Failed(AdminReply.Failure.UNAVAILABLE, Message.of("it is busy")));
        var said = new StringWriter();
        var writer = new PrintWriter(said);
        var ark = new Ark(Console.plain(writer, writer, new SteppedTime()), Map.of("ARK_SOCKET", socket().toString()));

        assertThat(NodeConfigFile.of(ark, null).toString()).isEqualTo("/etc/ark/ark.conf");
        assertThat(said.toString()).contains("note: reading /etc/ark/ark.conf", "it is busy");
    }
}
