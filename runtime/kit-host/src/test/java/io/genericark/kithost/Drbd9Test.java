package io.genericark.kithost;

import static io.genericark.testing.Prerequisites.requireRoot;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.process.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The executables of the kit {@code drbd} on node-a, against the stand-ins for DRBD 9 in the resource directory {@code drbd9}. Each runs in a
 * mount namespace whose {@code /run} is the test's directory. {@code DrbdKitIT} has the real DRBD 8.4.
 */
@Tag("long")
class Drbd9Test {
    private static final Path STAND_INS =
            SampleKits.DIRECTORY.resolve("../runtime/kit-host/src/test/resources/io/genericark/kithost/drbd9");
    private static final String ISOLATED =
            "mount -n --bind \"$0/modules\" /sys/module && mount -n --bind \"$0\" /run && exec \"$@\"";
    private static final int PEER_IS_OUTDATED = 4;

    private static final String STANDBY = "node-b Connected Secondary UpToDate no";
    private static final String LOST_STANDBY = "node-b Connecting Unknown DUnknown no";
    private static final String TIEBREAKER = "node-c Connected Secondary Diskless yes";
    private static final String LOST_TIEBREAKER = "node-c Connecting Unknown DUnknown yes";

    private static final String SETTINGS = """
                options {
                    auto-promote      no;
                }
                net {
                    fencing          resource-and-stonith;
                }
                handlers {
                    fence-peer       "/opt/ark/scripts/drbd/handler fence-peer";
                    split-brain      "/opt/ark/scripts/drbd/handler split-brain";
                }
            """;

    @TempDir
    private Path run;

    @BeforeEach
    void aSecondaryThatIsSetUpCorrectly() throws IOException {
        requireRoot();
        write("modules/drbd/version", "9.3.3");
        configure(SETTINGS);
        kernel("role", "Secondary");
        kernel("suspended", "no");
        kernel("disk", "UpToDate");
        kernel("client", "no");
        kernel("quorum", "yes");
        kernel("auto-promote", "no");
        kernel("protocol", "C");
        kernel("allow-two-primaries", "no");
        kernel("fencing", "resource-and-stonith");
        peers(STANDBY);
    }

    @Test
    void aPrimaryThatWritesWithoutItsPeerReportsItAsOutdated() throws Exception {
        does("restore");
        peers(LOST_STANDBY);

        assertThat(does("dataCheck")).startsWith("node-a current\nnode-b outdated: it is not connected");
    }

    @Test
    void aPrimaryThatCannotWriteLeavesItsPeerAsItWas() throws Exception {
        does("restore");
        peers(LOST_STANDBY);

        kernel("suspended", "fencing");
        assertThat(does("dataCheck")).isEqualTo("node-a current");

        kernel("suspended", "no");
        kernel("disk", "Diskless");
        assertThat(does("dataCheck")).startsWith("node-a inconsistent").doesNotContain("node-b");
        does("remove");
        assertThat(run.resolve("asked")).doesNotExist();
    }

    @Test
    void aPrimaryThatHasWrittenAloneTellsTheClusterBeforeItStepsDown() throws Exception {
        does("restore");
        peers(LOST_STANDBY);
        write("refuse", "");

        assertThat(fails("remove")).contains("r0 has written without its peer", "NO QUORUM");
        assertThat(run.resolve("kernel/role")).hasContent("Primary");

        Files.delete(run.resolve("refuse"));
        does("remove");
        assertThat(run.resolve("asked")).hasContent("data outdate disk\ndata outdate disk");
    }

    @Test
    void aSettingCountsOnlyWhenTheKernelHasIt() throws Exception {
        assertThat(findings()).isEmpty();

        kernel("fencing", "dont-care");
        kernel("allow-two-primaries", "yes");
        kernel("protocol", "B");

        assertThat(findings())
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).startsWith("error: r0 runs with fencing dont-care"),
                        line -> assertThat(line).startsWith("error: r0 runs with allow-two-primaries yes"),
                        line -> assertThat(line).startsWith("warning: r0 runs with protocol B"))
                .allSatisfy(line -> assertThat(line).endsWith("drbdadm adjust r0"));
    }

    @Test
    void restoreSetsTheFencingPolicyOfTheFileAndPromotesOnlyWithIt() throws Exception {
        kernel("fencing", "dont-care");
        kernel("ignored", "");
        assertThat(does("plan")).startsWith("set the fencing policy of r0");
        assertThat(fails("restore")).contains("runs with fencing dont-care");
        assertThat(run.resolve("kernel/role")).hasContent("Secondary");

        Files.delete(run.resolve("kernel/ignored"));
        does("restore");
        assertThat(run.resolve("kernel/fencing")).hasContent("resource-and-stonith");
    }

    @Test
    void autoPromoteIsOnlyAWarning() throws Exception {
        configure(SETTINGS.replace("auto-promote      no;", ""));
        kernel("auto-promote", "yes");

        assertThat(findings())
                .singleElement()
                .asString()
                .startsWith("warning: ")
                .contains("auto-promote no;");
        does("restore");
    }

    @Test
    void theSettingsOfATemplateFileCount() throws Exception {
        configure("    template-file /run/template;\n");
        write("template", "common {" + SETTINGS.replace('\n', ' ') + "\n# net { allow-two-primaries; }\n}");
        assertThat(findings()).isEmpty();
        does("restore");

        configure("    template-file /run/template;\n    net {\n        fencing dont-care;\n    }\n");
        assertThat(findings()).singleElement().asString().contains("set: fencing resource-and-stonith;");
    }

    @Test
    void aDisklessTiebreakerIsNoCopy() throws Exception {
        peers(TIEBREAKER, STANDBY);
        assertThat(findings()).isEmpty();
        does("restore");
        assertThat(does("dataCheck")).startsWith("node-a current\nnode-b current\nnode-c outdated: DRBD keeps no copy");

        peers(STANDBY, LOST_TIEBREAKER);
        assertThat(does("dataCheck")).startsWith("node-a current\nnode-b current\nnode-c outdated: DRBD keeps no copy");
        assertThat(handler("fence-peer", 2).exitCode()).hasValue(PEER_IS_OUTDATED);
        does("remove");
        assertThat(does("plan")).isEqualTo("make r0 primary");
        assertThat(run.resolve("asked")).doesNotExist();
    }

    @Test
    void theTiebreakerDoesNotStandInForALostPeer() throws Exception {
        does("restore");
        peers(LOST_STANDBY, TIEBREAKER);

        assertThat(handler("fence-peer", 1).exitCode()).hasValue(PEER_IS_OUTDATED);
        assertThat(run.resolve("asked")).hasContent("data outdate disk");
        assertThat(does("dataCheck")).contains("node-b outdated: it is not connected");
    }

    @Test
    void theTiebreakerCannotOwnTheResource() throws Exception {
        kernel("disk", "Diskless");
        kernel("client", "yes");

        assertThat(findings()).singleElement().asString().endsWith("ark resource unextend disk node-a --hierarchy");
    }

    @Test
    void eachPeerHasItsOwnState() throws Exception {
        does("restore");
        peers(STANDBY, "node-c.example.org Connected Secondary Inconsistent no");
        assertThat(findings()).isEmpty();
        assertThat(does("dataCheck")).startsWith("node-a current\nnode-b current\nnode-c inconsistent");

        peers(STANDBY, "node-c StandAlone Unknown DUnknown no");
        handler("split-brain", 2);
        assertThat(does("dataCheck")).startsWith("node-a current\nnode-b current\nnode-c split-brain");
    }

    @Test
    void hostsNeedTheNamesOfTheirNodesOnlyIfThereAreSeveralOtherCopies() throws Exception {
        does("restore");
        peers("ip-10-1-2-10 Connected Secondary UpToDate no", TIEBREAKER);
        assertThat(findings()).isEmpty();
        assertThat(does("dataCheck")).startsWith("node-a current\nnode-b current\nnode-c outdated: DRBD keeps no copy");

        peers("ip-10-1-2-10 Connected Secondary UpToDate no", "node-c Connected Secondary UpToDate no");
        assertThat(findings()).singleElement().asString().contains("no node is called ip-10-1-2-10");
        assertThat(does("dataCheck")).contains("node-b outdated: DRBD keeps no copy", "node-c current");
    }

    @Test
    void aPrimaryWithoutQuorumIsNotHealthy() throws Exception {
        does("restore");
        kernel("quorum", "no");
        assertThat(fails("quickCheck")).contains("r0 has no quorum");

        kernel("suspended", "quorum");
        assertThat(does("quickCheck")).startsWith("warning: r0 is suspended (quorum)");
    }

    @Test
    void theReleaseStepFailsWhileThePrimaryThatRemoveFoundIsLeft() throws Exception {
        kernel("role", "Primary"); // not by restore
        kernel("broken", "");
        fails("remove");
        assertThat(fails("letgo")).contains("cannot read the state of r0");

        Files.delete(run.resolve("kernel/broken"));
        kernel("ignored", "");
        assertThat(fails("letgo")).contains("r0 stays primary");

        Files.delete(run.resolve("kernel/ignored"));
        does("letgo");
        assertThat(run.resolve("kernel/role")).hasContent("Secondary");
    }

    /** Without the one about the command {@code ark}, which depends on this machine. */
    private List<String> findings() throws Exception {
        return does("preflight")
                .lines()
                .filter(line -> !line.contains("/usr/bin/ark"))
                .toList();
    }

    private String does(String action) throws Exception {
        var ran = action(action);
        assertThat(ran.exitCode()).as(ran.err()).hasValue(0);
        assertThat(ran.err()).isEmpty();
        return ran.out().strip();
    }

    private String fails(String action) throws Exception {
        var ran = action(action);
        assertThat(ran.exitCode()).as(action).hasValue(1);
        return ran.err();
    }

    private CommandRun action(String action) throws Exception {
        var variables = Map.of(
                "ARK_TAG", "disk",
                "ARK_NODE", "node-a",
                "ARK_PEERS", "node-b node-c",
                "ARK_EPOCH", "0",
                "ARK_DEADLINE_MILLIS", "60000",
                "ARK_PARAM_RESOURCE", "r0");
        return execute(action, List.of("-t", "disk", "-i", "disk"), action.equals("letgo") ? Map.of() : variables);
    }

    private CommandRun handler(String event, int peerId) throws Exception {
        return execute(
                "handler", List.of(event), Map.of("DRBD_RESOURCE", "r0", "DRBD_PEER_NODE_ID", String.valueOf(peerId)));
    }

    private CommandRun execute(String file, List<String> arguments, Map<String, String> variables) throws Exception {
        var program = SampleKits.DIRECTORY.resolve("drbd").resolve(file).toAbsolutePath();
        var command = new ProcessBuilder("unshare", "-m", "sh", "-c", ISOLATED, run.toString(), program.toString());
        command.command().addAll(arguments);
        command.environment().put("PATH", STAND_INS.toAbsolutePath() + ":/usr/bin:/bin");
        command.environment().putAll(variables);
        return CommandRun.of(command, Duration.ofMinutes(2));
    }

    private void configure(String settings) throws IOException {
        write("dump", "# defined at /etc/drbd.d/r0.res:1\nresource r0 {\n" + settings + "}");
    }

    private void peers(String... lines) throws IOException {
        kernel("peers", String.join("\n", lines));
    }

    private void kernel(String name, String value) throws IOException {
        write("kernel/" + name, value);
    }

    private void write(String name, String text) throws IOException {
        var file = run.resolve(name);
        Files.createDirectories(file.resolveSibling(".").normalize());
        Files.writeString(file, text + "\n");
    }
}
