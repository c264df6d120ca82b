package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminReply;
import io.genericark.codec.FormatLevels;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.Fence;
import io.genericark.core.state.FencingCheck;
import io.genericark.core.state.FencingMode;
import io.genericark.core.state.FencingSettings;
import io.genericark.shell.session.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FencingTest {
    @TempDir
    private Path dir;

    private FakeCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new FakeCluster(dir.resolve("admin.sock"));
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private Ran ark(String... args) {
        return Ran.ark(dir.resolve("admin.sock"), args);
    }

    private String status() {
        return ark("status").out().replaceAll("\\s+", " ");
    }

    private void fencing(FencingMode mode) {
        cluster.submit(
                new Command.SetFencing(new FencingSettings("power", mode, 600_000, new TreeMap<>(), new TreeMap<>())));
    }

    private void webIsOnA() {
        cluster.submit(new Command.CreateResource(Resource.of(new Tag("web"), "kit", "web", new TreeMap<>())
                .withPriorities(new TreeMap<>(Map.of(FakeCluster.A, 1, FakeCluster.B, 2)))));
        cluster.submit(new Command.Restore(new Tag("web"), FakeCluster.A));
    }

    private void loseA() {
        List.of(FakeCluster.B, FakeCluster.C)
                .forEach(by -> cluster.submit(new Command.Suspect(by, 1, FakeCluster.A, 1, 1)));
    }

    @Test
    void statusShowsWhetherFencingIsReady() {
        assertThat(status()).doesNotContain("fencing");
        fencing(FencingMode.BEFORE);
        assertThat(status()).contains("fencing with power, before a takeover: not checked yet by node-a node-b");
        List.of(FakeCluster.A, FakeCluster.B)
                .forEach(node -> cluster.submit(new Command.ReportFencing(node, 1, List.of())));
        assertThat(status()).contains("fencing with power, before a takeover: ready");
        cluster.submit(new Command.ReportFencing(
                FakeCluster.B,
                1,
                List.of(Diagnostic.error(
                        Message.of("node-b could not shut node-a down"),
                        Message.of("it may not"),
                        Message.of("ark kit iam power")))));
        assertThat(status())
                .contains(
                        "not ready, see below",
                        "node-b could not shut node-a down: it may not. Next: ark kit iam power");
    }

    @Test
    void statusSaysWhatATakeoverWaitsForAndWhatToDo() {
        webIsOnA();
        fencing(FencingMode.BEFORE);
        loseA();
        cluster.submit(new Command.BeginFencing(FakeCluster.B, 1, FakeCluster.A, 1, 1));
        assertThat(status())
                .contains("web waits until node-a is confirmed off: node-b is shutting it down")
                .contains("ark node confirm-lost node-a");
        cluster.submit(new Command.EndFencing(
                FakeCluster.B, 1, FakeCluster.A, 1, 1, Fence.Outcome.UNKNOWN, "ec2:StopInstances was throttled"));
        assertThat(status()).contains("node-b has tried: ec2:StopInstances was throttled");
        assertThat(ark("why", "web").out())
                .contains("waits until node-a is confirmed off")
                .doesNotContain("node released");
    }

    @Test
    void aKitThatCannotShutNodesDownIsRefused() {
        var kit = ark("kit", "list", "-o", "name").out().lines().findFirst().orElseThrow();
        var ran = ark("cluster", "set", "fencing", kit);
        assertThat(ran.code()).isEqualTo(Exit.REFUSED.code());
        assertThat(ran.err()).contains("cannot shut nodes down");
        assertThat(cluster.state().fencing()).isNull();
    }

    @Test
    void theDefinitionOfTheClusterIncludesIt() throws IOException {
        assertThat(ark(
                                "cluster",
                                "set",
                                "fencing",
                                "power",
                                "--mode",
                                "before",
                                "--attempt",
                                "2m",
                                "--no-wait",
                                "cidr_netmask=24",
                                "node-a/cidr_netmask=secret:ipmi")
                        .err())
                .isEmpty();
        var exported = ark("cluster", "export").out();
        assertThat(exported)
                .contains("ipmi (cidr_netmask of fencing)")
                .contains("cluster set fencing power --mode before --attempt 120s \\\n  cidr_netmask=24 \\\n"
                        + "  node-a/cidr_netmask=secret:ipmi\n");
        var file = Files.writeString(dir.resolve("cluster.ark"), exported).toString();
        ark("cluster", "set", "fencing", "off");
        assertThat(ark("cluster", "apply", file, "--plan").out())
                .contains("fencing", "lost nodes are shut down with power, mode before");

        ark("cluster", "apply", file, "--yes");

        assertThat(ark("cluster", "export").out()).isEqualTo(exported);
        Files.writeString(dir.resolve("empty.ark"), exported.lines().findFirst().orElseThrow());
        assertThat(ark("cluster", "apply", dir.resolve("empty.ark").toString(), "--delete", "--yes")
                        .code())
                .isZero();
        assertThat(cluster.state().fencing()).isNull();
    }

    private Ran setAgent(String... parameters) {
        var declared = Stream.of("ip", "plug", "port_as_ip", "password", "username")
                .map(name -> new AdminReply.Parameter(name, "TEXT", false, "", ""))
                .toList();
        var kit = new AdminReply.Kit(
                "fence:board",
                "0",
                "",
                "/usr/sbin/fence_board",
                List.of("FENCE"),
                List.of(),
                declared,
                1,
                1,
                1,
                1,
                0,
                List.of(),
                true);
        cluster.kits = new AdminReply.KitList(List.of(kit), List.of(), List.of());
        return ark(Stream.concat(Stream.of("cluster", "set", "fencing", kit.name(), "--no-wait"), Stream.of(parameters))
                .toArray(String[]::new));
    }

    @Test
    void settingsWithWhichAFenceAgentCannotWorkAreRefused() {
        assertThat(setAgent("ip=10.0.9.1").err()).contains("same machine for node-a and node-b", "node-b/ip=VALUE");
        assertThat(setAgent("node-b/username=admin\naction=on").err()).contains("username has a line break");
        assertThat(setAgent("action=reboot").err()).contains("action is no parameter", "start-again=true");
        assertThat(cluster.state().fencing()).isNull();
    }

    @Test
    void aPasswordInClearTextGetsANote() {
        assertThat(setAgent("password=secret:ipmi").err()).isEmpty();
        assertThat(setAgent("node-a/password=hunter2").err())
                .contains("keep in clear text", "ark cluster set fencing fence:board node-a/password=secret:NAME")
                .doesNotContain("hunter2");
    }

    @Test
    void theSettingsOfAFenceAgentCanBeExportedAndApplied() throws IOException {
        setAgent("password=secret:ipmi", "node-a/ip=10.0.9.1", "node-b/ip=10.0.9.2");
        var settings = Objects.requireNonNull(cluster.state().fencing()).settings();
        var file = Files.writeString(
                dir.resolve("cluster.ark"), ark("cluster", "export").out());
        ark("cluster", "set", "fencing", "off");

        assertThat(ark("cluster", "apply", file.toString(), "--yes").code()).isZero();

        assertThat(Objects.requireNonNull(cluster.state().fencing()).settings()).isEqualTo(settings);
    }

    @Test
    void fencingCanBeSwitchedOff() {
        fencing(FencingMode.AFTER);
        assertThat(ark("cluster", "set", "fencing", "off").out()).contains("fencing is off");
        assertThat(cluster.state().fencing()).isNull();
    }

    @Test
    void anotherNodeIsPoweredOffOnRequestWhileQuorumSurvivesThat() {
        assertThat(ark("node", "fence", "node-a", "--yes").err()).contains("ark cluster set fencing KIT");
        fencing(FencingMode.AFTER);
        webIsOnA();
        assertThat(ark("node", "fence", "node-b", "--yes").err()).contains("cannot fence itself");
        assertThat(ark("node", "fence", "node-a").err()).contains("node-b starts web", "--yes");

        assertThat(ark("node", "fence", "node-a", "--yes").out()).startsWith("node-a is off");

        assertThat(ark("node", "fence", "node-c", "--yes").err()).contains("would lose quorum");
    }

    @Test
    void statusSaysWhoPoweredANodeOffAndWhatToDo() {
        cluster.submit(new Command.FinishUpgrade(FormatLevels.NEWEST, new TreeSet<>()));
        webIsOnA();
        fencing(FencingMode.AFTER);
        loseA();
        cluster.submit(new Command.BeginFencing(FakeCluster.B, 1, FakeCluster.A, 1, 1));
        cluster.submit(new Command.EndFencing(FakeCluster.B, 1, FakeCluster.A, 1, 1, Fence.Outcome.OFF, ""));

        assertThat(status()).contains("powered off by node-b. Next: start the machine of node-a");

        var settings = Objects.requireNonNull(cluster.state().fencing()).settings();
        cluster.submit(new Command.SetFencing(new FencingSettings(
                settings.kit(),
                settings.mode(),
                settings.timeoutMillis(),
                new TreeMap<>(Map.of("start-again", "true")),
                settings.nodeParameters())));

        assertThat(status()).contains("powered off by node-b. Next: wait for node-a to boot");
    }

    @Test
    void statusSaysWhyALostNodeIsNotShutDown() {
        webIsOnA();
        cluster.submit(new Command.Unextend(new Tag("web"), FakeCluster.B));
        fencing(FencingMode.BEFORE);
        loseA();

        assertThat(status())
                .contains("not shut down, because no other node would start its services")
                .doesNotContain("confirmed off");
    }

    @Test
    void statusSaysThatANodeWithWrongSettingsIsNotShutDown() {
        webIsOnA();
        fencing(FencingMode.BEFORE);
        cluster.submit(new Command.ReportFencing(
                FakeCluster.A,
                1,
                List.of(Diagnostic.error(
                        FencingCheck.wrongTarget(FakeCluster.A), Message.of("it is i-1"), Message.EMPTY))));
        loseA();

        assertThat(status())
                .contains(
                        "web waits until node-a is confirmed off: node-a is never shut down", "correct its parameters");
    }
}
