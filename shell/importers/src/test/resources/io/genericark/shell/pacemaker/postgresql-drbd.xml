<!-- PostgreSQL on DRBD in two zones of AWS, joined by resource sets. -->
<cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="31" num_updates="0" have-quorum="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-action" name="stonith-action" value="off"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node-a"/>
      <node id="2" uname="node-b"/>
    </nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_aws">
        <instance_attributes id="fence-p">
          <nvpair id="fence-p-region" name="region" value="ap-northeast-1"/>
          <nvpair id="fence-p-pcmk_host_map" name="pcmk_host_map" value="node-a:i-0a1;node-b:i-0b2"/>
          <nvpair id="fence-p-power_timeout" name="power_timeout" value="240"/>
          <nvpair id="fence-p-pcmk_reboot_timeout" name="pcmk_reboot_timeout" value="480"/>
          <nvpair id="fence-p-access_key" name="access_key" value="not-a-key"/>
          <nvpair id="fence-p-secret_key" name="secret_key" value="not-a-secret"/>
        </instance_attributes>
      </primitive>
      <clone id="disk-clone">
        <primitive id="disk" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="disk-p">
            <nvpair id="disk-p-drbd_resource" name="drbd_resource" value="pg"/>
          </instance_attributes>
          <operations>
            <op id="disk-op1" name="monitor" interval="31s" role="Unpromoted"/>
            <op id="disk-op2" name="monitor" interval="29s" role="Promoted"/>
            <op id="disk-op3" name="start" interval="0s" timeout="240s"/>
            <op id="disk-op4" name="promote" interval="0s" timeout="90s"/>
            <op id="disk-op5" name="stop" interval="0s" timeout="100s"/>
          </operations>
        </primitive>
        <meta_attributes id="disk-clone-m">
          <nvpair id="disk-clone-m-promotable" name="promotable" value="true"/>
          <nvpair id="disk-clone-m-promoted-max" name="promoted-max" value="1"/>
          <nvpair id="disk-clone-m-promoted-node-max" name="promoted-node-max" value="1"/>
          <nvpair id="disk-clone-m-clone-max" name="clone-max" value="2"/>
          <nvpair id="disk-clone-m-clone-node-max" name="clone-node-max" value="1"/>
          <nvpair id="disk-clone-m-notify" name="notify" value="true"/>
        </meta_attributes>
      </clone>
      <primitive id="files" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="files-p">
          <nvpair id="files-p-device" name="device" value="/dev/drbd0"/>
          <nvpair id="files-p-directory" name="directory" value="/srv/pg"/>
          <nvpair id="files-p-fstype" name="fstype" value="xfs"/>
        </instance_attributes>
        <operations>
          <op id="files-op1" name="monitor" interval="20s" timeout="40s"/>
        </operations>
      </primitive>
      <primitive id="pg" class="ocf" provider="heartbeat" type="pgsql">
        <instance_attributes id="pg-p">
          <nvpair id="pg-p-pgdata" name="pgdata" value="/srv/pg/data"/>
        </instance_attributes>
        <operations>
          <op id="pg-op1" name="monitor" interval="15s" timeout="30s"/>
        </operations>
      </primitive>
      <primitive id="vip" class="ocf" provider="heartbeat" type="aws-vpc-move-ip">
        <instance_attributes id="vip-p">
          <nvpair id="vip-p-ip" name="ip" value="10.99.0.10"/>
          <nvpair id="vip-p-routing_table" name="routing_table" value="rtb-0a1,rtb-0b2"/>
          <nvpair id="vip-p-interface" name="interface" value="ens5"/>
          <nvpair id="vip-p-profile" name="profile" value="cluster"/>
          <nvpair id="vip-p-monapi" name="monapi" value="true"/>
        </instance_attributes>
        <operations>
          <op id="vip-op1" name="monitor" interval="60s" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="name" class="ocf" provider="heartbeat" type="aws-vpc-route53">
        <instance_attributes id="name-p">
          <nvpair id="name-p-hostedzoneid" name="hostedzoneid" value="Z0123"/>
          <nvpair id="name-p-fullname" name="fullname" value="db.example.com."/>
          <nvpair id="name-p-ttl" name="ttl" value="10"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_order id="in-order">
        <resource_set id="o1" action="promote">
          <resource_ref id="disk-clone"/>
        </resource_set>
        <resource_set id="o2" action="start">
          <resource_ref id="files"/>
          <resource_ref id="pg"/>
          <resource_ref id="vip"/>
          <resource_ref id="name"/>
        </resource_set>
      </rsc_order>
      <rsc_colocation id="together" score="INFINITY">
        <resource_set id="c1">
          <resource_ref id="files"/>
          <resource_ref id="pg"/>
          <resource_ref id="vip"/>
          <resource_ref id="name"/>
        </resource_set>
        <resource_set id="c2" role="Promoted">
          <resource_ref id="disk-clone"/>
        </resource_set>
      </rsc_colocation>
      <rsc_location id="prefer-a" rsc="pg" node="node-a" score="50"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="defaults-resource-stickiness" name="resource-stickiness" value="1000"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
