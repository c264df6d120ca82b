package io.genericark.shell.pacemaker;

import static io.genericark.shell.pacemaker.Cibs.cib;
import static io.genericark.shell.pacemaker.Cibs.device;
import static io.genericark.shell.pacemaker.Cibs.location;
import static io.genericark.shell.pacemaker.Cibs.primitive;
import static io.genericark.shell.pacemaker.Cibs.set;
import static io.genericark.shell.pacemaker.Cibs.units;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.shell.migration.Remark;
import io.genericark.shell.migration.Step;
import io.genericark.shell.migration.Translation;
import io.genericark.shell.migration.UnreadableConfigurationException;
import org.junit.jupiter.api.Test;

/** Timeouts, checks and parameters keep their effect, or a comment says that they do not. */
class CibSettingsTest {
    private static final String FILESYSTEM = "class='ocf' provider='heartbeat' type='Filesystem'";

    private static Translation withOperations(String operations) throws UnreadableConfigurationException {
        var resource = "<primitive id='p' " + FILESYSTEM + "><operations>" + operations + "</operations></primitive>";
        return Cibs.translate(cib(2, "", resource, ""));
    }

    @Test
    void aRecoveryMayTakeAsLongAsPacemakersRestart() throws UnreadableConfigurationException {
        var translation = withOperations("<op id='a' name='start' interval='0' timeout='10min'/>"
                + "<op id='b' name='stop' interval='0' timeout='300'/>");

        assertThat(translation.commands().getFirst()).contains("recover-timeout=920s");
        assertThat(withOperations("").commands().getFirst()).contains("recover-timeout=60s");
    }

    /** A deep check that hangs is only a warning. */
    @Test
    void theOnlyMonitorIsTheRegularCheckAtItsLevel() throws UnreadableConfigurationException {
        var translation = withOperations("<op id='a' name='monitor' interval='20s' timeout='40s'>"
                + set("instance_attributes", "a", "OCF_CHECK_LEVEL=10") + "</op>");

        assertThat(translation.commands().getFirst())
                .contains("--param check-level=10", "--policy check-interval=20s", "--policy check-timeout=40s")
                .doesNotContain("deep-check");
    }

    @Test
    void anIntervalThatCannotBeReadIsNamed() throws UnreadableConfigurationException {
        assertThat(withOperations("<op id='a' name='monitor' interval='P1M'/>").remarks())
                .extracting(Remark::text)
                .contains("the time 'P1M' in the operation monitor of p");
    }

    @Test
    void theDefaultsOfPacemaker1AreRead() throws UnreadableConfigurationException {
        var translation = Cibs.translate(cib(
                2,
                "default-resource-stickiness=100 default-action-timeout=90s",
                primitive("p", FILESYSTEM, ""),
                location("p", "node-b", 50)));

        assertThat(translation.commands().getFirst())
                .contains("remove-timeout=90s")
                .doesNotContain("switchback");
        assertThat(translation.remarks()).extracting(Remark::text).noneMatch(text -> text.contains("default-"));
    }

    @Test
    void aNodeThatOnlyVotesGetsNoResource() throws UnreadableConfigurationException {
        var xml = cib(3, "", units(0, "p"), "").replace("uname='node-c'", "uname='node-c' type='ping'");

        assertThat(Cibs.translate(xml).commands().getFirst()).contains("--extend node-a:1,node-b:2 ");
    }

    @Test
    void aDependentThatCouldNotMoveItsPrimaryIsNamed() throws UnreadableConfigurationException {
        var colocation = "<rsc_colocation id='c' rsc='q' with-rsc='p' score='INFINITY' influence='false'/>";

        assertThat(Cibs.translate(cib(2, "", units(0, "p", "q"), colocation)).remarks())
                .extracting(Remark::text)
                .contains("a failure of q now also moves p");
    }

    /** With the default, no asynchronous standby would ever take over. */
    @Test
    void anAsynchronousDatabaseAsksHowMuchItMayLose() throws UnreadableConfigurationException {
        var database = primitive("pg", "class='ocf' provider='heartbeat' type='pgsql'", "pgdata=/d rep_mode=async");

        assertThat(Cibs.translate(cib(2, "", "<master id='m'>" + database + "</master>", ""))
                        .incomplete())
                .singleElement()
                .asString()
                .contains("--policy replication=asynchronous", "--policy accept-loss=...");
    }

    @Test
    void eachNodeIsFencedThroughItsOwnVcenter() throws UnreadableConfigurationException {
        var devices = device("f", "fence_vmware_rest", "ip=east username=u pcmk_host_map=node-a:vm-a")
                + device("h", "fence_vmware_rest", "ip=west username=u pcmk_host_map=node-b:vm-b");

        var translation = Cibs.translate(cib(2, "", devices, ""));

        assertThat(translation.incomplete()).containsExactly("""
                cluster set fencing vsphere --mode before \\
                  vcenter=east user=u password=secret:vcenter \\
                  node-a/vm=vm-a \\
                  node-b/vm=vm-b node-b/vcenter=west node-b/user=u node-b/password=secret:vcenter-node-b""");
        assertThat(translation.steps())
                .extracting(Step::text)
                .containsExactly("Put vCenter's password into /etc/ark/secrets/vcenter and"
                        + " /etc/ark/secrets/vcenter-node-b on each node, and let the nodes trust its certificate:"
                        + " docs/guides/vmware.md");
    }
}
