package io.genericark.shell.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.shell.migration.Remark;
import io.genericark.shell.migration.Step;
import io.genericark.shell.migration.UnreadableConfigurationException;
import org.junit.jupiter.api.Test;

class CibTranslationTest {
    private static final String CIB = """
            <cib crm_feature_set="3.19.0" validate-with="pacemaker-3.9" epoch="7">
              <configuration>
                <crm_config>
                  <cluster_property_set id="o">
                    <nvpair id="o1" name="symmetric-cluster" value="true"/>
                    <nvpair id="o2" name="stonith-enabled" value="true"/>
                    <nvpair id="o3" name="dc-version" value="2.1.5"/>
                  </cluster_property_set>
                </crm_config>
                <nodes>
                  <node id="1" uname="node-a"/>
                  <node id="2" uname="node-b">
                    <instance_attributes id="n2"><nvpair id="n21" name="standby" value="on"/></instance_attributes>
                  </node>
                  <node id="3" uname="node-c"/>
                </nodes>
                <resources>
                  <group id="web">
                    <meta_attributes id="g"><nvpair id="g1" name="resource-stickiness" value="100"/></meta_attributes>
                    <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
                      <instance_attributes id="vi">
                        <nvpair id="vi1" name="ip" value="10.0.0.7"/>
                        <nvpair id="vi2" name="nic" value="it's &#10;here"/>
                      </instance_attributes>
                      <instance_attributes id="vc" score="1">
                        <rule id="vr" score="INFINITY">
                          <expression id="ve" attribute="#uname" operation="eq" value="node-c"/>
                        </rule>
                        <nvpair id="vc1" name="nic" value="eth1"/>
                      </instance_attributes>
                      <operations>
                        <op id="vm" name="monitor" interval="10s" timeout="20"/>
                        <op id="vs" name="start" interval="0" timeout="1min"/>
                        <op id="vd" name="monitor" interval="1h">
                          <instance_attributes id="l"><nvpair id="l1" name="OCF_CHECK_LEVEL" value="10"/></instance_attributes>
                        </op>
                      </operations>
                    </primitive>
                    <primitive id="nginx" class="systemd" type="nginx"/>
                  </group>
                  <primitive id="pg" class="ocf" provider="heartbeat" type="pgsql">
                    <meta_attributes id="pm">
                      <nvpair id="pm1" name="target-role" value="Stopped"/>
                      <nvpair id="pm2" name="is-managed" value="false"/>
                      <nvpair id="pm3" name="failure-timeout" value="60"/>
                    </meta_attributes>
                  </primitive>
                  <primitive id="fence" class="stonith" type="fence_ipmilan"/>
                  <clone id="ping-clone">
                    <primitive id="ping" class="ocf" provider="pacemaker" type="ping"/>
                  </clone>
                </resources>
                <constraints>
                  <rsc_colocation id="c1" rsc="web" with-rsc="pg" score="INFINITY"/>
                  <rsc_order id="o-1" first="pg" then="web"/>
                  <rsc_order id="o-2" first="ping-clone" then="web"/>
                  <rsc_location id="l-1" rsc="web" node="node-c" score="500"/>
                  <rsc_location id="l-2" rsc="pg" node="node-a" score="-INFINITY"/>
                </constraints>
                <op_defaults>
                  <meta_attributes id="od"><nvpair id="od1" name="timeout" value="45s"/></meta_attributes>
                </op_defaults>
              </configuration>
              <status/>
            </cib>
            """;

    @Test
    void groupsConstraintsOperationsAndNodesBecomeCommands() throws UnreadableConfigurationException {
        assertThat(String.join("\n", Cibs.translate(CIB).commands())).isEqualTo("""
                resource create vip --kit ocf:heartbeat:IPaddr2 \\
                  --extend node-c:1,node-b:2 \\
                  --param ip=10.0.0.7 \\
                  --param $'nic=it\\'s \\nhere' \\
                  --param node-c/nic=eth1 \\
                  --policy check-interval=10s \\
                  --policy deep-check-interval=3600s \\
                  --policy check-timeout=20s \\
                  --policy restore-timeout=80s \\
                  --policy remove-timeout=45s \\
                  --policy recover-timeout=125s \\
                  --policy switchback=automatic
                resource create nginx --kit systemd:nginx \\
                  --extend node-c:1,node-b:2 \\
                  --policy check-interval=366d \\
                  --policy failures=1000000 \\
                  --policy unanswered=0 \\
                  --policy check-timeout=45s \\
                  --policy restore-timeout=90s \\
                  --policy remove-timeout=45s \\
                  --policy recover-timeout=135s \\
                  --policy switchback=automatic
                resource create pg --kit ocf:heartbeat:pgsql \\
                  --extend node-c:1,node-b:2 \\
                  --policy check-interval=366d \\
                  --policy failures=1000000 \\
                  --policy unanswered=0 \\
                  --policy check-timeout=45s \\
                  --policy restore-timeout=90s \\
                  --policy remove-timeout=45s \\
                  --policy recover-timeout=135s \\
                  --policy switchback=automatic
                resource create web --kit group \\
                  --extend node-c:1,node-b:2 \\
                  --param members=vip,nginx \\
                  --policy switchback=automatic
                resource depend nginx vip
                resource depend vip pg
                resource depend web nginx
                node drain node-b --force
                resource stop pg
                resource maintenance pg on""");
    }

    @Test
    void everythingElseIsNamedWithItsLine() throws UnreadableConfigurationException {
        assertThat(Cibs.translate(CIB).remarks())
                .extracting(remark -> remark.line() + ": " + remark.text())
                .containsExactly(
                        "39: nginx has no monitor, so its policies leave a failure unnoticed here, too",
                        "41: pg has no monitor, so its policies leave a failure unnoticed here, too",
                        "44: Stop by hand what Pacemaker leaves running because of is-managed=false of pg",
                        "45: failure-timeout=60 of pg",
                        "48: Keep the fence agent fence_ipmilan installed on each node, with the files that it reads",
                        "48: Add the fence device of each node to cluster set fencing: docs/guides/fencing.md",
                        "49: when ping-clone fails on a node, all services leave it, but they stay if no other node is healthy",
                        "50: Add the ping nodes of the old cluster to ark.health.ping in ark.conf on node-a, node-b, node-c");
    }

    @Test
    void aPromotableCloneIsNotCreatedWithoutItsReplicationAndComesWithTheAlternative()
            throws UnreadableConfigurationException {
        var translation = Cibs.translate("""
                <configuration>
                  <resources>
                    <template id="t" class="ocf" provider="heartbeat" type="redis"/>
                    <clone id="cache-clone">
                      <meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/></meta_attributes>
                      <primitive id="cache" template="t"/>
                    </clone>
                    <master id="ms-pg"><primitive id="pg" class="ocf" provider="heartbeat" type="pgsql"/></master>
                    <master id="ms-own"><group id="g"><primitive id="own" class="ocf" provider="x" type="y"/></group></master>
                    <clone id="plain">
                      <meta_attributes id="n"><nvpair id="n1" name="promotable" value="false"/></meta_attributes>
                      <primitive id="other" template="t"/>
                    </clone>
                  </resources>
                </configuration>""");

        var why = ", because here only the owner runs an instance: ";
        assertThat(translation.commands()).isEmpty();
        assertThat(translation.steps())
                .extracting(Step::text)
                .containsExactly(
                        "Replace the promotable clone cache-clone" + why
                                + "use the kit redis, which replicates: docs/guides/applications.md",
                        "Hand pg over to the kit postgresql: keep the primary's data, move the replicas' data away,"
                                + " and give the primary's node the best priority: docs/guides/postgresql.md",
                        "Replace the promotable clone ms-own" + why
                                + "for ocf:x:y, see \"Promotable agents\" in docs/kits/adapters.md",
                        "Replace the clone plain: here a resource runs on one node at a time, and a unit on each node would not do the same");
    }

    @Test
    void resourcesThatAreKeptApartStayApart() throws UnreadableConfigurationException {
        var translation = Cibs.translate("""
                <configuration>
                  <resources>
                    <primitive id="db" class="systemd" type="db"/>
                    <primitive id="web" class="systemd" type="web"/>
                    <primitive id="batch" class="systemd" type="batch"/>
                  </resources>
                  <constraints>
                    <rsc_colocation id="c1" rsc="batch" with-rsc="db" score="-INFINITY"/>
                    <rsc_colocation id="c2" rsc="batch" with-rsc="web" score="-50"/>
                  </constraints>
                </configuration>""");
        assertThat(translation.commands()).contains("resource set batch --policy never-with=db --policy avoid=web");
        assertThat(translation.remarks()).extracting(Remark::text).allMatch(text -> text.contains("has no monitor"));
    }

    @Test
    void templatesReferencesAndOptInClustersAreResolved() throws UnreadableConfigurationException {
        var translation = Cibs.translate("""
                <configuration>
                  <crm_config>
                    <cluster_property_set><nvpair name="symmetric-cluster" value="false"/></cluster_property_set>
                  </crm_config>
                  <nodes><node id="a"/><node id="b"/></nodes>
                  <resources>
                    <template id="t" class="ocf" provider="x" type="y">
                      <instance_attributes id="ti"><nvpair id="p" name="port" value="1"/></instance_attributes>
                    </template>
                    <primitive id="one" template="t"/>
                    <primitive id="two" class="ocf" provider="x" type="z"><instance_attributes id-ref="ti"/></primitive>
                  </resources>
                  <constraints>
                    <rsc_location id="l" rsc="one"><rule id="r" score="0"><expression id="e" attribute="#uname"
                      operation="eq" value="b"/></rule></rsc_location>
                    <rsc_order id="o" first="one" then="two"/>
                  </constraints>
                </configuration>""");
        assertThat(translation.commands())
                .map(command -> command.replaceAll(" \\\\\n  --policy \\S+", ""))
                .containsExactly(
                        "resource create one --kit ocf:x:y \\\n  --extend b:1 \\\n  --param port=1",
                        "resource create two --kit ocf:x:z \\\n  --param port=1",
                        "resource start one --no-wait");
        assertThat(translation.steps())
                .extracting(Step::text)
                .containsExactly(
                        "Choose the nodes of two and what runs with it: the scores allow none",
                        "Make sure that two is safe without the order o: one may run on another node, and a dependency"
                                + " would put both on one");
    }

    @Test
    void whatIsNoCibIsRefusedAndNothingOutsideIsRead() {
        refused("primitive web systemd:nginx", "it is not valid XML at line 1");
        refused("<html/>", "it is not a CIB: its root element is 'html'");
        refused("<cib><configuration></cib>", "it is not valid XML at line 1");
        refused("", "it is empty");
        refused(
                "<!DOCTYPE cib [<!ENTITY x SYSTEM \"file:///etc/hostname\">]><cib><configuration a=\"&x;\"/></cib>",
                "it has a document type, and a CIB has none");
    }

    private static void refused(String xml, String problem) {
        assertThatThrownBy(() -> Cibs.translate(xml))
                .isInstanceOf(UnreadableConfigurationException.class)
                .hasMessageContaining(problem);
    }
}
