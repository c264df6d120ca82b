<!-- PostgreSQL with streaming replication, and an address that follows the primary. -->
<cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="31" num_updates="0" have-quorum="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-no-quorum-policy" name="no-quorum-policy" value="ignore"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node-a"/>
      <node id="2" uname="node-b"/>
    </nodes>
    <resources>
      <clone id="pg-clone">
        <primitive id="pg" class="ocf" provider="heartbeat" type="pgsql">
          <instance_attributes id="pg-p">
            <nvpair id="pg-p-pgctl" name="pgctl" value="/usr/pgsql-15/bin/pg_ctl"/>
            <nvpair id="pg-p-pgdata" name="pgdata" value="/var/lib/pgsql/15/data"/>
            <nvpair id="pg-p-rep_mode" name="rep_mode" value="sync"/>
            <nvpair id="pg-p-master_ip" name="master_ip" value="10.0.0.22"/>
          </instance_attributes>
          <operations>
            <op id="pg-op1" name="monitor" interval="4s"/>
            <op id="pg-op2" name="monitor" interval="3s" role="Master"/>
          </operations>
        </primitive>
        <meta_attributes id="pg-clone-m">
          <nvpair id="pg-clone-m-promotable" name="promotable" value="true"/>
          <nvpair id="pg-clone-m-master-max" name="master-max" value="1"/>
          <nvpair id="pg-clone-m-clone-max" name="clone-max" value="2"/>
          <nvpair id="pg-clone-m-notify" name="notify" value="true"/>
        </meta_attributes>
      </clone>
      <group id="primary">
        <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip-p">
            <nvpair id="vip-p-ip" name="ip" value="10.0.0.22"/>
            <nvpair id="vip-p-cidr_netmask" name="cidr_netmask" value="24"/>
          </instance_attributes>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_colocation id="on-primary" rsc="primary" with-rsc="pg-clone" with-rsc-role="Master" score="INFINITY"/>
      <rsc_order id="promote-first" first="pg-clone" first-action="promote" then="primary" then-action="start" symmetrical="false"/>
      <rsc_order id="demote-first" first="pg-clone" first-action="demote" then="primary" then-action="stop" symmetrical="false" kind="Optional"/>
      <rsc_location id="prefer-b" rsc="pg-clone" role="Master" node="node-b" score="50"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="defaults-resource-stickiness" name="resource-stickiness" value="INFINITY"/>
        <nvpair id="defaults-migration-threshold" name="migration-threshold" value="1"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
