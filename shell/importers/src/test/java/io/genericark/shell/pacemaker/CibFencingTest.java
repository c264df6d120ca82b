package io.genericark.shell.pacemaker;

import static io.genericark.shell.pacemaker.Cibs.cib;
import static io.genericark.shell.pacemaker.Cibs.device;
import static io.genericark.shell.pacemaker.Cibs.units;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.shell.migration.Remark;
import io.genericark.shell.migration.Step;
import io.genericark.shell.migration.Translation;
import io.genericark.shell.migration.UnreadableConfigurationException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Standard fence agents become kits, with their host maps and as much of their levels as one device for each node allows. */
class CibFencingTest {
    private static final String WEB = units(0, "web");
    private static final String BOARDS = device(
                    "a",
                    "fence_ipmilan",
                    "ip=10.9.0.1 username=admin password=not-a-secret pcmk_host_list=node-a delay=15")
            + device("b", "fence_ipmilan", "ip=10.9.0.2 username=admin password=not-a-secret pcmk_host_list=node-b");

    private static Translation withLevels(String devices, String... levels) throws UnreadableConfigurationException {
        var topology = IntStream.range(0, levels.length)
                .mapToObj(i -> "<fencing-level id='l%d' index='%1$d' target-pattern='node' devices='%s'/>"
                        .formatted(i + 1, levels[i]))
                .collect(Collectors.joining("", "<fencing-topology>", "</fencing-topology></configuration>"));
        return Cibs.translate(cib(2, "", WEB + devices, "").replace("</configuration>", topology));
    }

    @Test
    void eachNodeKeepsItsBoardAndThePasswordBecomesASecret() throws Exception {
        var translation = Cibs.translate(cib(2, "stonith-timeout=2min", WEB + BOARDS, ""));

        assertThat(translation.incomplete()).containsExactly("""
                cluster set fencing fence:ipmilan --mode before \\
                  username=admin password=secret:a \\
                  node-a/ip=10.9.0.1 \\
                  node-b/ip=10.9.0.2 \\
                  start-again=true \\
                  timeout=120s""", "resource set web --policy failed-stop=fence");
        assertThat(translation.held()).hasSize(1);
        assertThat(translation.steps()).extracting(Step::kind).containsOnly(Step.Kind.SETUP);
        assertThat(translation.toString()).doesNotContain("not-a-secret");
    }

    @Test
    void aHostMapGivesThePlugs() throws Exception {
        var translation = Cibs.translate(cib(
                2,
                "stonith-action=off",
                WEB + device("f", "fence_xvm", "pcmk_host_map=node-a:vm1;node-b:node-b timeout=9"),
                ""));

        assertThat(translation.commands())
                .contains("""
                cluster set fencing fence:xvm --mode before \\
                  agent-timeout=9 \\
                  node-a/plug=vm1""", "resource set web --policy failed-stop=fence", "resource start web --no-wait");
    }

    @Test
    void aFailedStopThatBlockedStillBlocks() throws Exception {
        var blocking = WEB.replace(
                "</primitive>",
                "<operations><op id='o' name='stop' interval='0' on-fail='block'/></operations></primitive>");

        assertThat(Cibs.translate(cib(2, "", blocking + device("f", "fence_xvm", ""), ""))
                        .commands())
                .noneMatch(command -> command.contains("failed-stop"));
    }

    @Test
    void oneBoardIsNeverUsedForSeveralNodes() throws Exception {
        var translation = Cibs.translate(cib(2, "", WEB + device("f", "fence_ipmilan", "ip=10.9.0.1"), ""));

        assertThat(translation.incomplete().getFirst())
                .contains("node-a/...", "node-b/...")
                .doesNotContain("10.9.0.1");
        assertThat(translation.held()).hasSize(1);
    }

    @Test
    void theFirstLevelThatPowersOffByItselfIsUsed() throws Exception {
        var devices = device("dump", "fence_kdump", "")
                + device("left", "fence_apc", "ip=l")
                + device("right", "fence_apc", "ip=r")
                + device("vm", "fence_virsh", "ip=host");

        var translation = withLevels(devices, "dump", "left,right", "vm");

        assertThat(translation.commands()).anyMatch(command -> command.startsWith("cluster set fencing fence:virsh"));
        assertThat(translation.remarks())
                .extracting(Remark::text)
                .filteredOn(text -> text.startsWith("fencing level"))
                .hasSize(2);
    }

    @Test
    void oneOfTwoPowerSuppliesIsNotEnough() throws Exception {
        var translation =
                withLevels(device("left", "fence_apc", "ip=l") + device("right", "fence_apc", "ip=r"), "left,right");

        assertThat(translation.commands())
                .noneMatch(command -> command.startsWith("cluster set") || command.startsWith("resource start"));
    }

    @Test
    void sbdIsReplacedByTheGuardsWatchdog() throws Exception {
        var translation = Cibs.translate(cib(2, "", WEB + device("f", "fence_sbd", "devices=/dev/sdb"), ""));

        assertThat(translation.steps())
                .singleElement()
                .extracting(Step::text)
                .asString()
                .contains("ark.guard.watchdog");
        assertThat(translation.held()).hasSize(1);
    }

    private static Translation withSwitches(String options, String ofA, String ofB)
            throws UnreadableConfigurationException {
        return Cibs.translate(cib(2, options, WEB + device("a", "fence_apc", ofA) + device("b", "fence_apc", ofB), ""));
    }

    /** Pacemaker ignores the map then, or passes both names, depending on its version. */
    @ParameterizedTest
    @ValueSource(strings = {"pcmk_host_map=node-a:1 port=5", "pcmk_host_map=node-a:1 plug=5"})
    void aPlugThatContradictsTheHostMapIsNotGuessed(String ofA) throws Exception {
        var translation = withSwitches("", ofA, "pcmk_host_map=node-b:2 plug=2");

        assertThat(translation.incomplete().getFirst()).contains("node-a/...", "node-b/plug=2");
        assertThat(translation.held()).hasSize(1);
        assertThat(translation.remarks())
                .extracting(Remark::text)
                .contains("fence device a: its plug contradicts its pcmk_host_map");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hexadecimal_kg", "snmp_priv_passwd", "ssh_pass", "pwd", "client_secret"})
    void noKindOfPasswordIsWritten(String name) throws Exception {
        var pair = name + "=not-a-secret";
        var misplaced = device("f", "fence_virsh", pair)
                .replace("</primitive>", Cibs.set("meta_attributes", "f", pair) + "</primitive>");

        var translation = Cibs.translate(cib(2, pair, WEB + misplaced, ""));

        assertThat(translation.incomplete().getFirst()).contains(name + "=secret:f");
        assertThat(translation.toString()).doesNotContain("not-a-secret");
    }

    @ParameterizedTest
    @CsvSource({
        "dc-version=2.1.5-a3f44794f94, ip=s, disable_timeout=true",
        "dc-version=2.1.5-a3f44794f94, disable_timeout=false, disable_timeout=false",
        "dc-version=1.1.23-9acf116022, ip=s, ''"
    })
    void anAgentHasNoTimeoutsOfItsOwnSincePacemaker2(String options, String parameter, String expected)
            throws Exception {
        var commands = Cibs.translate(cib(2, options, WEB + device("f", "fence_virsh", parameter), ""))
                .commands();

        assertThat(String.join(" ", commands).split("\\s+", -1))
                .filteredOn(word -> word.startsWith("disable_timeout"))
                .containsExactly(expected.isEmpty() ? new String[0] : new String[] {expected});
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fence_ipmilan | ip=10.9.0.1 pcmk_host_list=node-a,node-b       | address
            fence_ipmilan | ip=10.9.0.1 pcmk_host_map=node-a:1;node-b:2    | address
            fence_ipmilan | ip=10.9.0.1                                    | address
            fence_apc     | ip=10.9.0.1 plug=3 pcmk_host_list=node-a,node-b | plug
            """)
    void theStepSaysWhyOneDeviceIsNotEnough(String agent, String parameters, String what) throws Exception {
        var translation = Cibs.translate(cib(2, "", WEB + device("f", agent, parameters), ""));

        assertThat(translation.remarks())
                .extracting(Remark::text)
                .contains("Add the fence device of each node to cluster set fencing. The device f has one " + what
                        + ", which cannot fence two machines: docs/guides/fencing.md");
    }

    @Test
    void noDeviceHasLessTimeThanItHad() throws Exception {
        var ofB = "pcmk_host_list=node-b";

        assertThat(withSwitches("", "pcmk_host_list=node-a pcmk_reboot_timeout=15", ofB)
                        .commands())
                .anyMatch(command -> command.endsWith("timeout=60s"));
        assertThat(withSwitches("", "pcmk_host_list=node-a pcmk_reboot_timeout=900", ofB)
                        .commands())
                .anyMatch(command -> command.endsWith("timeout=900s --attempt 900s"));
    }

    @Test
    void theActionOfEachDeviceIsTranslated() throws Exception {
        var translation = withSwitches("", "pcmk_host_list=node-a action=off", "pcmk_host_list=node-b action=off");

        assertThat(translation.commands()).noneMatch(command -> command.contains("start-again"));
        assertThat(translation.remarks()).extracting(Remark::text).noneMatch(text -> text.contains("action"));
    }
}
