package io.genericark.kithost.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.KitException;
import io.genericark.api.ParameterSpec;
import io.genericark.api.Preflight;
import io.genericark.api.RecoveryKit;
import io.genericark.api.StandbyCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One promoted instance, with a fake agent under the names of the real ones. */
@Tag("ci")
class PromotionTest {

    /** An agent whose monitor exits with the code in the file {@code role}. A file {@code on.ACTION} runs first. */
    private static final String AGENT = """
            cd '@DIR@' || exit 1
            [ "$1" = meta-data ] && exec cat meta.xml
            action=$1
            [ "$1 $OCF_RESKEY_CRM_meta_interval" = 'monitor 0' ] && action=probe
            echo "$action" >> actions
            env > "env.$action"
            read -r role < role
            [ -e "on.$action" ] && . "./on.$action"
            case $1:$role in
              monitor:*) exit "$role" ;;
              start:7 | demote:*) echo 0 > role ;;
              promote:0) echo 8 > role ;;
              stop:8) exit 8 ;;
              stop:*) echo 7 > role ;;
              validate-all:*) ;;
              *) exit 1 ;;
            esac
            """;

    private static final String META_DATA = """
            <resource-agent name="fake"><parameters>
            <parameter name="rep_mode"><content type="string" default="none"/></parameter>
            <parameter name="node_list"/>
            <parameter name="wsrep_cluster_address"/>
            <parameter name="wait_last_known_master"><content type="boolean" default="false"/></parameter>
            </parameters><actions>
            <action name="promote"/><action name="demote"/><action name="validate-all"/>
            </actions></resource-agent>
            """;

    /** Leaves no time to wait for a second monitor. */
    private static final Duration NO_WAIT = Duration.ofSeconds(5);

    private Path directory;
    private Machine machine;
    private RecoveryKit kit;

    @BeforeEach
    void install(@TempDir Path given) throws Exception {
        directory = given;
        machine = new Machine(given);
        write("meta.xml", META_DATA);
        write("role", "7");
        write("on.start", "crm_master -l reboot -v 5");
        kit = kit("Stateful");
    }

    @Test
    void restoreStartsAndPromotesOnceAndRemoveDemotesAndStopsOnce() throws Exception {
        kit.restore(resource());
        assertThat(actions()).isEqualTo("probe start promote monitor");
        kit.restore(resource());
        assertThat(actions()).isEqualTo("probe monitor");
        kit.remove(resource());
        assertThat(actions()).isEqualTo("probe demote stop");
        kit.remove(resource());
        assertThat(actions()).isEqualTo("probe stop");
    }

    @Test
    void theAgentLearnsThatItIsTheOnlyInstance() throws Exception {
        kit.restore(resource());
        kit.remove(resource());

        assertThat(Files.readAllLines(directory.resolve("env.demote")))
                .contains(
                        "OCF_RESKEY_CRM_meta_promotable=true",
                        "OCF_RESKEY_CRM_meta_clone_max=1",
                        "OCF_RESKEY_CRM_meta_master_max=1",
                        "OCF_RESKEY_CRM_meta_notify_slave_uname= ")
                .noneMatch(line -> line.startsWith("OCF_RESKEY_promotable"));
    }

    @ParameterizedTest
    @CsvSource({"0, probe probe stop", "9, probe probe demote stop", "1, probe probe demote stop"})
    void restoreFirstStopsWhatAnEarlierAttemptLeft(String role, String first) throws Exception {
        write("role", role);

        kit.restore(resource());

        assertThat(actions()).isEqualTo(first + " start promote monitor");
    }

    @Test
    void recoverGoesThroughAllRoles() throws Exception {
        write("role", "9");

        kit.recover(resource());

        assertThat(actions()).isEqualTo("probe demote stop probe start promote monitor");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "8   | Healthy | Healthy",
                "191 | Healthy | is degraded",
                "0   | Failed  | Stateful runs, but is not promoted (exit code 0)",
                "190 | Failed  | Stateful runs, but is not promoted (exit code 190)",
                "9   | Failed  | failed in its promoted role",
                "7   | Failed  | is not running",
                "6   | Unknown | rejects its parameters"
            })
    void onlyThePromotedRoleIsHealthy(String role, String health, String words) throws Exception {
        write("role", role);

        Health seen = kit.quickCheck(resource());

        assertThat(seen.getClass().getSimpleName()).isEqualTo(health);
        assertThat(seen.toString()).contains(words);
    }

    @Test
    void promotionWaitsForTheScoreOfALaterMonitor() throws Exception {
        write("on.start", "crm_master -l reboot -v -INFINITY");
        write("on.monitor", "[ -e checked ] && crm_attribute -p -v INFINITY; touch checked");

        kit.restore(resource());

        assertThat(actions()).isEqualTo("probe start monitor monitor promote monitor");
    }

    @ParameterizedTest
    @CsvSource({
        "true, it has set no promotion score",
        "crm_master -v 0, its promotion score is 0",
        "crm_master -v -INFINITY, its promotion score is -INFINITY",
        "crm_master -N node-b -v 100 || true, it has set no promotion score"
    })
    void withoutAPositiveScoreOfThisStartNothingIsPromoted(String start, String why) throws Exception {
        kit.restore(resource());
        write("role", "7");
        write("on.start", start);
        var _ = actions();

        assertThatThrownBy(() -> kit.restore(resource().within(NO_WAIT)))
                .hasMessageContaining("Stateful does not allow its promotion on this node")
                .hasMessageContaining(why);
        assertThat(actions()).isEqualTo("probe start monitor");
    }

    @Test
    void aNodeThatLosesItsLeaseDuringTheStartDoesNotPromote() throws Exception {
        assertThatThrownBy(() -> kit.restore(resource().gateClosesAfter(2))).hasMessageContaining("the gate is closed");

        assertThat(actions()).isEqualTo("probe start");
    }

    @ParameterizedTest
    @CsvSource({"exit 6, promote failed", "exit 0, 'promote succeeded, but monitor does not confirm it'"})
    void aPromoteThatDoesNotPromoteIsAFailureThatNeedsARemove(String promote, String what) throws Exception {
        write("on.promote", promote);

        assertThatThrownBy(() -> kit.restore(resource())).isInstanceOfSatisfying(KitException.class, e -> {
            assertThat(e.what()).isEqualTo(what);
            assertThat(e.kind()).isNotEqualTo(KitException.Kind.NOT_STARTED);
        });
    }

    @Test
    void afterAFailedDemoteTheStopCountsOnlyIfAProbeAgrees() throws Exception {
        write("on.demote", "exit 1");
        write("role", "9");
        ContractContext resource = resource();
        kit.remove(resource);
        assertThat(actions()).isEqualTo("probe demote stop probe");
        assertThat(resource.logLines()).anyMatch(line -> line.contains("without a successful demote"));

        write("role", "9");
        write("on.stop", "exit 0");

        assertThatThrownBy(() -> kit.remove(resource)).hasMessageContaining("may still run");
    }

    @Test
    void aDemoteLeavesHalfOfTheTimeToTheStop() throws Exception {
        write("role", "8");

        kit.remove(resource().within(Duration.ofSeconds(60)));

        assertThat(Files.readAllLines(directory.resolve("env.demote"))).contains("OCF_RESKEY_CRM_meta_timeout=30000");
    }

    @ParameterizedTest
    @CsvSource({"8, stop demote stop", "9, stop", "7, stop"})
    void theReleaseStepDemotesOnlyIfTheStopInsists(String role, String expected) throws Exception {
        ContractContext resource = resource();
        kit.restore(resource);
        write("role", role);
        var _ = actions();

        Machine.release(resource.letGoSteps().getFirst());

        assertThat(actions()).isEqualTo(expected);
        assertThat(directory.resolve("role")).hasContent("7");
    }

    @Test
    void anInstanceOnAStandbyComesWithACommandThatStopsIt() throws Exception {
        write("role", "8");
        write("on.stop", "crm_master -D || exit 1");

        List<Preflight.Finding> found = ((StandbyCheck) kit).standbyCheck(resource());
        Machine.run("sh", "-c", found.getFirst().next());

        assertThat(directory.resolve("role")).hasContent("7");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "pgsql  | rep_mode=sync;node_list=node-a              | use the kit postgresql",
                "pgsql  | rep_mode=async;node_list=node-a node-b      | ark resource set db node-a/node_list=node-a",
                "pgsql  | rep_mode=async;node_list=node-b             | ark resource set db node-a/node_list=node-a",
                "pgsql  | rep_mode=async                              | ark resource set db node-a/node_list=node-a",
                "galera | wsrep_cluster_address=gcomm://node-a,node-b | node-a/wsrep_cluster_address=gcomm://node-a",
                "redis  | promotable=true;wait_last_known_master=yes  | wait_last_known_master=false"
            })
    void aModeThatNeedsSeveralInstancesIsRefusedBeforeAnythingChanges(String name, String given, String next)
            throws Exception {
        RecoveryKit refusing = kit(name);
        ContractContext resource = resource(refusing, given);

        assertThatThrownBy(() -> refusing.restore(resource)).isInstanceOfSatisfying(KitException.class, e -> {
            assertThat(e.kind()).isEqualTo(KitException.Kind.NOT_STARTED);
            assertThat(e)
                    .hasMessageContaining("only the owner runs an instance")
                    .hasMessageContaining(next);
        });
        write("role", "8");
        assertThatThrownBy(() -> refusing.recover(resource))
                .isInstanceOfSatisfying(
                        KitException.class, e -> assertThat(e.kind()).isEqualTo(KitException.Kind.DENIED));
        assertThat(((Preflight) refusing).preflight(resource)).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(Preflight.Severity.ERROR);
            assertThat(finding.next()).contains(next);
        });
        assertThat(actions()).isEqualTo("probe probe");
    }

    @ParameterizedTest
    @CsvSource({
        "pgsql, rep_mode=async;node_list=Node-A, probe start promote monitor",
        "galera, wsrep_cluster_address=gcomm://node-a, probe start promote monitor",
        "redis, promotable=true, probe start promote monitor",
        "redis, wait_last_known_master=true, start monitor",
        "pgsql, rep_mode=none, start monitor",
        "pgsql, rep_mode=slave, start monitor",
        "drbd, rep_mode=async, start monitor"
    })
    void agentAndParametersDecideWhetherAResourceIsPromoted(String name, String given, String expected)
            throws Exception {
        RecoveryKit other = kit(name);

        other.restore(resource(other, given));

        assertThat(actions()).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"drbd", "pgsql"})
    void otherAgentsCannotBeMadePromotable(String name) throws Exception {
        assertThat(kit(name).descriptor().parameters())
                .extracting(ParameterSpec::name)
                .doesNotContain("promotable");
    }

    @Test
    void commandsOfPacemakerAnswerOnlyWhatThisNodeKnows() throws Exception {
        write("on.monitor", """
                ask() { said=$("$@" 2>/dev/null); echo "$? $said" >> said; }
                ask crm_attribute -l reboot -n ../a/b -G -q
                ask crm_attribute -l reboot -N NODE-A -n ../a/b -v '$(x) *'
                ask crm_attribute -l reboot --name ../a/b --quiet
                ask crm_attribute -l reboot -n ../a/b -D
                ask crm_attribute -l reboot -n ../a/b -G -q
                ask crm_attribute -l reboot -N node-b -n a -G -q
                ask crm_attribute -l forever -n a -G -q
                ask crm_attribute --type crm_config --name a --query -q
                ask crm_attribute -l reboot -n a -v
                ask crm_mon -1 --output-as=xml
                ask crm_mon -1
                ask crm_node -n
                ask "$HA_SBIN_DIR/cibadmin" -Q
                """);

        kit.quickCheck(resource());

        assertThat(Files.readAllLines(directory.resolve("said")))
                .map(String::strip)
                .containsExactly(
                        "105",
                        "0",
                        "0 $(x) *",
                        "0",
                        "105",
                        "102",
                        "102",
                        "102",
                        "102",
                        "0 <pacemaker-result><resources/></pacemaker-result>",
                        "102",
                        "0 node-a",
                        "102");
    }

    private RecoveryKit kit(String name) throws Exception {
        return machine.agent(name, AGENT.replace("@DIR@", directory.toString())).kit("ocf:heartbeat:" + name);
    }

    private ContractContext resource() throws KitException {
        return resource(kit, "promotable=true");
    }

    private static ContractContext resource(RecoveryKit of, String assignments) throws KitException {
        Map<String, String> given = new HashMap<>();
        for (String each : assignments.split(";", -1)) {
            String[] parts = each.split("=", 2);
            given.put(parts[0], parts[1]);
        }
        return Machine.resource(of, "db", given);
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text + "\n");
    }

    /** The actions that the agent has run since the last call. */
    private String actions() throws IOException {
        Path file = directory.resolve("actions");
        String all = String.join(" ", Files.readAllLines(file));
        Files.delete(file);
        return all;
    }
}
