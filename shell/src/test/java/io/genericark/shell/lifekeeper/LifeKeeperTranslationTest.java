package io.genericark.shell.lifekeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.shell.migration.UnreadableConfigurationException;
import org.junit.jupiter.api.Test;

class LifeKeeperTranslationTest {
    private static final String DISPLAY = """
            Resource Hierarchy Information

            Resource hierarchies for machine "db1":

            ROOT of RESOURCE HIERARCHY
            batch: id=nightly jobs app=gen type=app state=ISP
                 initialize=(AUTORES_ISP) automatic restore to IN-SERVICE by LifeKeeper
                 info=port=8080 it's on
                 reason=restore action has succeeded
                 depends on resources: ip-10.0.0.7,data
                 Local priority = 1
                 SHARED equivalency with "batch" on "db2", priority = 10
                 FAILOVER ALLOWED

            ip-10.0.0.7: id=IP-10.0.0.7 app=comm type=ip state=ISP
                 info=db1 eth0 10.0.0.7 fffffc00
                 these resources are dependent: batch
                 Local priority = 1
                 SHARED equivalency with "ip-10.0.0.7" on "db2", priority = 10

            data: id=/data app=filesys type=filesys state=ISP
                 depends on resources: disk7
                 Local priority = 1
                 SHARED equivalency with "data" on "db2", priority = 10

            ROOT of RESOURCE HIERARCHY
            spare: id=IP-10.0.0.8 app=comm type=ip state=OSU
                 info=db1 eth0 10.0.0.8 fffffc00
                 Local priority = 10
                 SHARED equivalency with "spare" on "db2", priority = 1
                 FAILOVER INHIBITED

            Communication Status Information
            The following LifeKeeper machines are known:
                 machine=db2 state=ALIVE
            """;

    @Test
    void addressesScriptsPrioritiesAndDependenciesBecomeCommands() throws UnreadableConfigurationException {
        assertThat(String.join("\n", LifeKeeperTranslation.of(DISPLAY).commands()))
                .isEqualTo("""
                resource create batch --kit batch \\
                  --extend db1:1,db2:10 \\
                  --id 'nightly jobs' \\
                  --param $'info=port=8080 it\\'s on'
                resource create ip-10.0.0.7 --kit ip-address \\
                  --extend db1:1,db2:10 \\
                  --param ip=10.0.0.7/22
                resource create spare --kit ip-address \\
                  --extend db2:1,db1:10 \\
                  --param ip=10.0.0.8/22
                resource depend batch ip-10.0.0.7
                restore batch --no-wait""");
    }

    @Test
    void everythingElseIsNamedWithItsLineAndWhatToType() throws UnreadableConfigurationException {
        assertThat(LifeKeeperTranslation.of(DISPLAY).remarks())
                .extracting(remark -> remark.line() + ": " + remark.text())
                .containsExactly(
                        "6: batch is run by scripts of your own. Copy them to scripts/batch/ as restore, remove,"
                                + " quickCheck and recover: docs/kits/adapters.md",
                        "21: data of type filesys/filesys. If it is still needed: resource create data --kit"
                                + " ocf:heartbeat:Filesystem --param directory=/data --param device=... --param"
                                + " fstype=... --extend db1:1,db2:10; resource depend data disk7; resource depend"
                                + " batch data",
                        "27: spare is OSU on this machine, and stays out of service. If it runs on another one, add:"
                                + " restore spare",
                        "31: FAILOVER INHIBITED");
    }

    @Test
    void quotesOfAWordProcessorAndWindowsLineEndsAreRead() throws UnreadableConfigurationException {
        var copied = DISPLAY.replaceAll("\"([^\"]*)\"", "\u201c$1\u201d").replace("\n", "\r\n");

        assertThat(LifeKeeperTranslation.of(copied)).isEqualTo(LifeKeeperTranslation.of(DISPLAY));
    }

    @Test
    void aDisplayWithoutResourcesIsRefused() {
        assertThatThrownBy(() -> LifeKeeperTranslation.of("Resource hierarchies for machine \"db1\":\n"))
                .isInstanceOf(UnreadableConfigurationException.class)
                .hasMessage("it lists no resource of db1");
        assertThatThrownBy(() -> LifeKeeperTranslation.of("BACKUP TAG ID STATE PRIO PRIMARY\n"))
                .hasMessageContaining("it does not name the machine");
    }
}
