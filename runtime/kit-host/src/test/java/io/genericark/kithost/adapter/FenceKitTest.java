package io.genericark.kithost.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.Ability;
import io.genericark.api.ContractContext;
import io.genericark.api.KitException;
import io.genericark.api.ParameterSpec;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a fence agent gets, and which of its answers count, with an agent that does what files tell it. */
@Tag("ci")
class FenceKitTest {

    private static final String NAME = "fence:fake";

    /** A fence agent whose machine is off while the file {@code is-off} exists. The file {@code do.ACTION} replaces an action. */
    private static final String AGENT = """
            #!/bin/sh
            cd '@DIR@' || exit 1
            [ $# = 0 ] || exit 1
            input=$(cat)
            action=${input##*action=}
            if [ "$action" = metadata ]; then cat meta.xml; exit 0; fi
            echo "$action" >> actions
            echo "$input" > "input.$action"
            [ -e "do.$action" ] && . "./do.$action"
            case $action in
              off) touch is-off ;;
              on) rm is-off ;;
              status) [ ! -e is-off ] || exit 2 ;;
            esac
            """;

    private static final String PARAMETERS = """
            <parameter name="action" required="1"><content type="string" default="reboot"/></parameter>
            <parameter name="ip" required="1" obsoletes="ipaddr"><shortdesc>Address</shortdesc></parameter>
            <parameter name="ipaddr" required="1" deprecated="1"/>
            <parameter name="ipport"><content type="integer" default="623"/><shortdesc>Port</shortdesc></parameter>
            <parameter name="password"/>
            <parameter name="lanplus"><content type="boolean" default="0"/></parameter>
            <parameter name="missing_as_off"><content type="boolean"/></parameter>
            <parameter name="network-fencing"><content type="boolean"/></parameter>
            <parameter name="timeout"><content type="string" default="30"/></parameter>
            <parameter name="tls1.0"><content type="boolean"/></parameter>
            """;

    private static final String PLUG = """
            <parameter name="plug" required="1" obsoletes="port"/>
            <parameter name="port" required="1" deprecated="1"/>
            """;

    private static final String ACTIONS = """
            <action name="on" automatic="0"/><action name="off"/><action name="reboot"/><action name="status"/>
            """;

    private Path directory;
    private Machine machine;

    @BeforeEach
    void install(@TempDir Path given) throws IOException {
        directory = given;
        machine = new Machine(given);
        Machine.executable(machine.fenceAgents().resolve("fence_fake"), AGENT.replace("@DIR@", given.toString()));
        describe(PLUG, ACTIONS);
    }

    @Test
    void metaDataDescribesTheKit() throws Exception {
        FenceKit kit = kit();

        assertThat(kit.descriptor().summary()).isEqualTo("A fake");
        assertThat(kit.abilities()).containsExactlyInAnyOrder(Ability.FENCE, Ability.FENCE_CHECK);
        assertThat(kit.descriptor().parameters())
                .extracting(spec -> spec.name() + ": " + spec.help())
                .contains("ip: Address (the agent needs it)", "ipaddr: an older name of ip");
        assertThat(kit.descriptor().parameters())
                .extracting(ParameterSpec::name)
                .contains("start-again", "timeout", "agent-timeout")
                .doesNotContain("action");
        assertThat(kit.descriptor().parameters())
                .filteredOn(spec -> spec.name().equals("lanplus"))
                .singleElement()
                .satisfies(spec -> {
                    assertThat(List.of("1", "true", "Yes", "ON", "0", "off"))
                            .allMatch(word -> spec.problem(word).isEmpty());
                    assertThat(spec.problem("ture")).isPresent();
                });
        assertThat(machine.adapters().families()).singleElement().satisfies(family -> {
            assertThat(family.name()).isEqualTo("fence");
            assertThat(family.members()).containsExactly("fake");
        });
    }

    @Test
    void theAgentGetsExactlyTheGivenParametersAndTheNodeOnItsStandardInput() throws Exception {
        fence(
                "ipaddr=10.0.9.2",
                "ipport=623",
                "lanplus=Yes",
                "password=a=b \"c\" $d",
                "timeout=2m",
                "agent-timeout=9",
                "zone=x");

        assertThat(lines("actions")).containsExactly("off", "status");
        assertThat(lines("input.off"))
                .containsExactly(
                        "ipaddr=10.0.9.2",
                        "ipport=623",
                        "lanplus=Yes",
                        "nodename=node-b",
                        "password=a=b \"c\" $d",
                        "plug=node-b",
                        "timeout=9",
                        "zone=x",
                        "action=off");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    @PLUG@                                            | port=7     | nodename=node-b port=7
                    @PLUG@                                            | plug=vm7   | nodename=node-b plug=vm7
                    @PLUG@<parameter name="domain" deprecated="1"/>   | domain=vm7 | domain=vm7 nodename=node-b
                    @PLUG@<parameter name="domain"/>                  | domain=x   | domain=x nodename=node-b plug=node-b
                    @PLUG@<parameter name="port_as_ip"/>              | ip=b       | ip=b nodename=node-b
                    <parameter name="port"/>                          | ip=b       | ip=b nodename=node-b port=node-b
                    <parameter name="nodename"/>                      | nodename=b | nodename=b
                    """)
    void theNodeIsThePlugOnlyIfTheDeviceHasPlugsAndNoneIsGiven(String declared, String given, String input)
            throws Exception {
        describe(declared.replace("@PLUG@", PLUG), ACTIONS);

        fence(given);

        assertThat(String.join(" ", lines("input.off"))).isEqualTo(input + " action=off");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    off    | exit 0                | status still reports the machine as on
                    off    | touch is-off; exit 1  | off exited with 1
                    off    | touch is-off; exit 2  | off exited with 2
                    status | exit 1                | status exited with 1
                    status | kill -9 $$            | status exited with 137
                    """)
    void onlyASuccessfulOffAndThenTheStatusOffConfirmIt(String action, String code, String reason) throws Exception {
        write("do." + action, code);

        assertThatThrownBy(() -> fence("start-again=true")).hasMessageContaining(reason);
        assertThat(lines("actions")).doesNotContain("on");
    }

    @Test
    void aCallThatTakesLongerThanTheTimeoutConfirmsNothingAndFailsTheCheck() throws Exception {
        write("do.off", "touch is-off; sleep 600");
        write("do.status", "sleep 600");

        assertThatThrownBy(() -> fence("ip=b", "timeout=200ms")).hasMessageContaining("off took longer than 200 ms");
        assertThatThrownBy(() -> check("node-b", "ip=b", "timeout=200ms"))
                .isInstanceOfSatisfying(
                        KitException.class, e -> assertThat(e.kind()).isEqualTo(KitException.Kind.BROKEN))
                .hasMessageContaining("timeout=TIME");
    }

    @Test
    void missingAsOffCoversOnlyAMachineThatTheDeviceKnewBefore() throws Exception {
        write("do.status", "case $input in *missing_as_off*) exit 2 ;; esac; [ -e known ] || exit 1");

        assertThatThrownBy(() -> fence("missing_as_off=0")).hasMessageContaining("status exited with 1");
        assertThatThrownBy(() -> check("node-b", "missing_as_off=1")).hasMessageContaining("status exited with 1");
        assertThat(lines("actions")).doesNotContain("off");

        write("known", "");
        write("do.off", "rm known");
        fence("missing_as_off=1");
        assertThat(lines("input.off")).contains("missing_as_off=1");
    }

    @Test
    void theMachineIsStartedAgainAfterTheConfirmationWhichAFailureDoesNotUndo() throws Exception {
        fence("start-again=true");
        assertThat(lines("actions")).containsExactly("off", "status", "on");

        write("do.on", "echo 'no power supply' >&2; exit 1");
        assertThat(fence("start-again=true").logLines())
                .anySatisfy(line -> assertThat(line).contains("WARN node-b may stay off", "no power supply"));
    }

    @Test
    void thePowerIsSwitchedOnlyThroughTheGate() throws Exception {
        FenceKit kit = kit();

        assertThatThrownBy(() -> kit.fence(context("node-b").gateClosesAfter(0)))
                .hasMessageContaining("the gate is closed");
        assertThat(directory.resolve("actions")).doesNotExist();

        kit.fence(context("node-b", "start-again=true").gateClosesAfter(1));
        assertThat(lines("actions")).containsExactly("off", "status");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    password=hunter2@LF@action=on | ip=b     | has a line break
                    password=hunter2@CR@action=on | ip=b     | has a line break
                    action=reboot                 | ip=b     | ark chooses the agent's action
                    help=1                        | ip=b     | ark chooses the agent's action
                    ip=10.0.9.1                   | ipaddr=b | an older name of ip, which has another value
                    network-fencing=0             | ip=b     | reports a running machine as off
                    """)
    void aParameterThatWouldMisleadTheAgentIsRefused(String one, String other, String why) {
        String given = one.replace("@LF@", "\n").replace("@CR@", "\r");

        assertThatThrownBy(() -> fence(given, other)).hasMessageContaining(why).hasMessageNotContaining("hunter2");
        assertThatThrownBy(() -> check("node-b", given, other)).hasMessageContaining(why);
        assertThat(directory.resolve("actions")).doesNotExist();
    }

    @Test
    void theCheckOnlyAsksAndTrustsOnlyOn() throws Exception {
        assertThat(check("node-b")).extracting(Finding::severity).containsExactly(Severity.OK);

        write("is-off", "");
        assertThat(check("node-b")).extracting(Finding::severity).containsExactly(Severity.UNKNOWN);
        assertThat(lines("actions")).containsOnly("status");
    }

    @Test
    void aFailedCheckQuotesTheAgentWithoutTheTimeAndNamesWhatIsMissing() throws Exception {
        write("do.status", """
                echo "fence_fake:5: DeprecationWarning: old" >&2
                echo "2027-01-02 03:04:05,678 ERROR: Failed: no session" >&2
                echo "2027-01-02 03:04:05,679 ERROR: Please use '-h' for usage" >&2
                exit 1
                """);

        assertThatThrownBy(() -> check("node-b")).isInstanceOfSatisfying(KitException.class, e -> {
            assertThat(e.kind()).isEqualTo(KitException.Kind.BROKEN);
            assertThat(e.why()).isEqualTo("status exited with 1: Failed: no session");
            assertThat(e.next()).endsWith("ark cluster set fencing fence:fake node-b/ip=VALUE");
        });
        assertThatThrownBy(() -> check("node-b", "ipaddr=b"))
                .hasMessageContaining("password")
                .hasMessageNotContaining("ip=VALUE");
    }

    @Test
    void theCheckOfTheOwnNodeFailsOnlyIfTheMachineIsOff() throws Exception {
        assertThat(check("node-a")).isEmpty();

        write("is-off", "");
        assertThat(check("node-a")).extracting(Finding::severity).containsExactly(Severity.ERROR);

        write("do.status", "exit 1");
        assertThat(check("node-a")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    automatic="0"           | automatic="1" | leaves it running
                    automatic="0"           | on_target="1" | leaves it running
                    <action name="off"/>    | ''            | no action off
                    <action name="status"/> | ''            | no action status
                    <action name="reboot"/> | ''            | no action reboot
                    """)
    void anAgentThatCannotConfirmAPowerOffIsRefused(String usual, String instead, String why) throws IOException {
        describe(PLUG, ACTIONS.replace(usual, instead));

        assertThatThrownBy(this::kit).hasMessageContainingAll("cannot be used for fencing", why, "fence:ipmilan");
    }

    @ParameterizedTest
    @CsvSource({
        "fence:sbd, ark.guard.watchdog",
        "fence:dummy, only pretends",
        "fence:ipmilan, install the package fence-agents",
        "fence:xvm, install the package fence-virt",
        "fence:fence_fake, write fence:NAME",
        "fence:../fence_fake, write fence:NAME"
    })
    void aNameWithoutAUsableAgentGetsAdvice(String name, String advice) {
        assertThatThrownBy(() -> machine.kit(name)).hasMessageContaining(advice);
    }

    @Test
    void itHasNoResources() {
        assertThatThrownBy(() -> kit().restore(context("web")))
                .isInstanceOfSatisfying(
                        KitException.class, e -> assertThat(e.kind()).isEqualTo(KitException.Kind.NOT_STARTED));
        assertThat(directory.resolve("actions")).doesNotExist();
    }

    private FenceKit kit() throws KitException, InterruptedException {
        return (FenceKit) machine.kit(NAME);
    }

    private ContractContext fence(String... parameters) throws KitException, InterruptedException {
        ContractContext ctx = context("node-b", parameters);
        kit().fence(ctx);
        return ctx;
    }

    private List<Finding> check(String node, String... parameters) throws KitException, InterruptedException {
        return kit().fenceCheck(context(node, parameters));
    }

    /** The context with which node-a fences this node. */
    private ContractContext context(String node, String... parameters) throws KitException, InterruptedException {
        var given = new HashMap<String, String>();
        for (String each : parameters) {
            given.put(each.substring(0, each.indexOf('=')), each.substring(each.indexOf('=') + 1));
        }
        return Machine.resource(kit(), "fence:" + node, given).named(node);
    }

    private void describe(String parameters, String actions) throws IOException {
        write(
                "meta.xml",
                "<resource-agent name=\"fence_fake\" shortdesc=\"A fake\"><parameters>" + PARAMETERS + parameters
                        + "</parameters><actions>" + actions + "</actions></resource-agent>");
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text);
    }

    private List<String> lines(String file) throws IOException {
        return Files.readAllLines(directory.resolve(file));
    }
}
