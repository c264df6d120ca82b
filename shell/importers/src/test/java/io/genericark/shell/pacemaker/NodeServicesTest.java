package io.genericark.shell.pacemaker;

import static io.genericark.shell.pacemaker.Cibs.cib;
import static io.genericark.shell.pacemaker.Cibs.colocation;
import static io.genericark.shell.pacemaker.Cibs.location;
import static io.genericark.shell.pacemaker.Cibs.primitive;
import static io.genericark.shell.pacemaker.Cibs.rule;
import static io.genericark.shell.pacemaker.Cibs.set;
import static io.genericark.shell.pacemaker.Cibs.units;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.shell.migration.Step;
import io.genericark.shell.migration.Translation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clones become checks of the nodes' health where that keeps their meaning, and otherwise get a plain answer. */
class NodeServicesTest {
    private static final String WEB = units(0, "web");
    private static final String PING = clone(
            "net",
            "class='ocf' provider='pacemaker' type='ping'",
            "multiplier=100 host_list=10.0.0.1&#32;10.0.0.2",
            "");

    private static String clone(String id, String agent, String parameters, String meta) {
        return "<clone id='" + id + "-clone'>" + primitive(id, agent, parameters) + set("meta_attributes", id, meta)
                + "</clone>";
    }

    private static List<String> setup(Translation translation) {
        assertThat(translation.steps()).extracting(Step::kind).containsOnly(Step.Kind.SETUP);
        assertThat(translation.held())
                .singleElement()
                .satisfies(held -> assertThat(held.tags()).containsExactly("web"));
        return translation.steps().stream().map(Step::text).toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"1 | \"10.0.0.1 10.0.0.2\"", "200 | \"10.0.0.1\", \"10.0.0.2\""})
    void aPingNeedsAsManyAnswersAsItsRule(int least, String entries) throws Exception {
        var translation = Cibs.translate(cib(
                2, "", WEB + PING, rule("web", "-INFINITY", "attribute='pingd' operation='lt' value='" + least + "'")));

        assertThat(setup(translation))
                .containsExactly("Add " + entries + " to ark.health.ping in ark.conf on node-a, node-b");
        assertThat(translation.commands().getFirst()).contains("--extend node-a:1,node-b:2");
    }

    @Test
    void aPingThatNothingAsksForMovesNothing() throws Exception {
        assertThat(Cibs.translate(cib(2, "", WEB + PING, "")).steps()).isEmpty();
    }

    @Test
    void aWatchedInterfaceAsksForAnAddressBehindIt() throws Exception {
        var link = clone("link", "class='ocf' provider='heartbeat' type='ethmonitor'", "interface=eth1", "");

        assertThat(setup(Cibs.translate(cib(
                        2,
                        "",
                        WEB + link,
                        rule("web", "-INFINITY", "attribute='ethmonitor-eth1' operation='ne' value='1'")))))
                .singleElement()
                .asString()
                .startsWith("Add an address that only eth1 reaches");
    }

    @Test
    void aServiceRunsOnlyWhereTheUnitsThatItNeedsDo() throws Exception {
        var proxy = clone("proxy", "class='systemd' type='haproxy'", "", "");

        var translation = Cibs.translate(cib(
                3,
                "",
                WEB + proxy,
                colocation("web", "proxy-clone", "INFINITY") + location("proxy-clone", "node-a", "-INFINITY")));

        assertThat(setup(translation))
                .containsExactly(
                        "Enable haproxy on node-b, node-c in place of the clone proxy-clone: docs/guides/migrate.md#clones",
                        "Add \"haproxy\" to ark.health.units in ark.conf on node-b, node-c");
        assertThat(translation.commands().getFirst()).contains("--extend node-b:1,node-c:2");
    }

    @Test
    void anOrderKeepsAServiceOffTheNodesThatLackAUnitInItsChain() throws Exception {
        var clones = clone("cache", "class='systemd' type='memcached'", "", "")
                + clone("proxy", "class='systemd' type='haproxy'", "", "");
        var orders =
                "<rsc_order id='o' first='cache-clone' then='proxy-clone'/><rsc_order id='p' first='proxy-clone' then='web'/>";

        var translation =
                Cibs.translate(cib(2, "", WEB + clones, orders + location("cache-clone", "node-a", "-INFINITY")));

        assertThat(translation.commands().getFirst()).contains("--extend node-b:1 ");
    }

    @Test
    void aNetworkFileSystemBecomesAMountUnit() throws Exception {
        var share = clone(
                "share",
                "class='ocf' provider='heartbeat' type='Filesystem'",
                "fstype=nfs directory=/srv/app-data/",
                "");

        assertThat(setup(Cibs.translate(cib(2, "", WEB + share, "<rsc_order id='o' first='share-clone' then='web'/>"))))
                .contains("Add \"srv-app\\\\x2ddata.mount\" to ark.health.units in ark.conf on node-a, node-b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "clone-max=1",
                "globally-unique=true",
                "notify=true",
                "clone-min=2",
                "is-managed=false",
                "target-role=Stopped"
            })
    void whatNeedsAnyOtherCloneWaitsForAReview(String meta) throws Exception {
        var translation = Cibs.translate(cib(
                2,
                "",
                WEB + clone("proxy", "class='systemd' type='haproxy'", "", meta),
                colocation("web", "proxy-clone", "INFINITY")));

        assertThat(translation.steps()).extracting(Step::kind).containsOnly(Step.Kind.REVIEW);
        assertThat(translation.held()).hasSize(1);
    }

    @Test
    void aCloneThatWaitsForAResourceIsNoUnit() throws Exception {
        var xml = cib(
                2,
                "",
                WEB + clone("proxy", "class='systemd' type='haproxy'", "", ""),
                "<rsc_order id='o' first='web' then='proxy-clone'/>");

        assertThat(Cibs.translate(xml).steps())
                .singleElement()
                .extracting(Step::text)
                .asString()
                .startsWith("Replace the clone proxy-clone");
    }

    @ParameterizedTest
    @CsvSource({
        "suse, SAPHana, promotable=true, '', HANA system replication",
        "heartbeat, SAPHanaTopology, '', '', HANA system replication",
        "heartbeat, db2, promotable=true, '', Db2 HADR",
        "mssql, ag, promotable=true, '', availability group",
        "pacemaker, controld, '', '', several nodes use at once",
        "heartbeat, Filesystem, '', fstype=gfs2, several nodes use at once",
        "linbit, drbd, promotable=true promoted-max=2, '', several nodes use at once"
    })
    void whatCannotBeMigratedIsSaidPlainly(String provider, String type, String meta, String parameters, String why)
            throws Exception {
        var agent = "class='ocf' provider='" + provider + "' type='" + type + "'";

        var translation = Cibs.translate(
                cib(2, "", WEB + clone("db", agent, parameters, meta), colocation("web", "db-clone", 2000)));

        assertThat(translation.steps())
                .filteredOn(step -> step.kind() == Step.Kind.UNSUPPORTED)
                .singleElement()
                .extracting(Step::text)
                .asString()
                .contains("db-clone", "cannot be migrated", why);
        assertThat(translation.held()).hasSize(1);
    }
}
