<!-- SAP central services and their enqueue replication server on AWS, with EFS. -->
<cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="31" num_updates="0" have-quorum="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-stonith-action" name="stonith-action" value="off"/>
        <nvpair id="cib-bootstrap-options-stonith-timeout" name="stonith-timeout" value="600s"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node-a"/>
      <node id="2" uname="node-b"/>
    </nodes>
    <resources>
      <group id="ascs00">
        <primitive id="ascs00-files" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="ascs00-files-p">
            <nvpair id="ascs00-files-p-device" name="device" value="fs-0123.efs.ap-northeast-1.amazonaws.com:/ASCS00"/>
            <nvpair id="ascs00-files-p-directory" name="directory" value="/usr/sap/HA1/ASCS00"/>
            <nvpair id="ascs00-files-p-fstype" name="fstype" value="nfs4"/>
          </instance_attributes>
          <operations>
            <op id="ascs00-files-op1" name="monitor" interval="20s" timeout="40s"/>
          </operations>
        </primitive>
        <primitive id="ascs00-vip" class="ocf" provider="heartbeat" type="aws-vpc-move-ip">
          <instance_attributes id="ascs00-vip-p">
            <nvpair id="ascs00-vip-p-ip" name="ip" value="10.99.0.11"/>
            <nvpair id="ascs00-vip-p-routing_table" name="routing_table" value="rtb-0a1"/>
            <nvpair id="ascs00-vip-p-profile" name="profile" value="cluster"/>
          </instance_attributes>
        </primitive>
        <primitive id="ascs00-sap" class="ocf" provider="heartbeat" type="SAPInstance">
          <instance_attributes id="ascs00-sap-p">
            <nvpair id="ascs00-sap-p-InstanceName" name="InstanceName" value="HA1_ASCS00_ascs00"/>
            <nvpair id="ascs00-sap-p-START_PROFILE" name="START_PROFILE" value="/sapmnt/HA1/profile/HA1_ASCS00_ascs00"/>
            <nvpair id="ascs00-sap-p-AUTOMATIC_RECOVER" name="AUTOMATIC_RECOVER" value="false"/>
          </instance_attributes>
          <meta_attributes id="ascs00-sap-m">
            <nvpair id="ascs00-sap-m-resource-stickiness" name="resource-stickiness" value="5000"/>
            <nvpair id="ascs00-sap-m-failure-timeout" name="failure-timeout" value="60"/>
            <nvpair id="ascs00-sap-m-migration-threshold" name="migration-threshold" value="1"/>
            <nvpair id="ascs00-sap-m-priority" name="priority" value="10"/>
          </meta_attributes>
          <operations>
            <op id="ascs00-sap-op1" name="monitor" interval="11s" timeout="60s" on-fail="restart"/>
          </operations>
        </primitive>
      </group>
      <group id="ers10">
        <primitive id="ers10-files" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="ers10-files-p">
            <nvpair id="ers10-files-p-device" name="device" value="fs-0123.efs.ap-northeast-1.amazonaws.com:/ERS10"/>
            <nvpair id="ers10-files-p-directory" name="directory" value="/usr/sap/HA1/ERS10"/>
            <nvpair id="ers10-files-p-fstype" name="fstype" value="nfs4"/>
          </instance_attributes>
          <operations>
            <op id="ers10-files-op1" name="monitor" interval="20s" timeout="40s"/>
          </operations>
        </primitive>
        <primitive id="ers10-vip" class="ocf" provider="heartbeat" type="aws-vpc-move-ip">
          <instance_attributes id="ers10-vip-p">
            <nvpair id="ers10-vip-p-ip" name="ip" value="10.99.0.12"/>
            <nvpair id="ers10-vip-p-routing_table" name="routing_table" value="rtb-0a1"/>
            <nvpair id="ers10-vip-p-profile" name="profile" value="cluster"/>
          </instance_attributes>
        </primitive>
        <primitive id="ers10-sap" class="ocf" provider="heartbeat" type="SAPInstance">
          <instance_attributes id="ers10-sap-p">
            <nvpair id="ers10-sap-p-InstanceName" name="InstanceName" value="HA1_ERS10_ers10"/>
            <nvpair id="ers10-sap-p-START_PROFILE" name="START_PROFILE" value="/sapmnt/HA1/profile/HA1_ERS10_ers10"/>
            <nvpair id="ers10-sap-p-AUTOMATIC_RECOVER" name="AUTOMATIC_RECOVER" value="false"/>
            <nvpair id="ers10-sap-p-IS_ERS" name="IS_ERS" value="true"/>
          </instance_attributes>
          <operations>
            <op id="ers10-sap-op1" name="monitor" interval="11s" timeout="60s" on-fail="restart"/>
          </operations>
        </primitive>
      </group>
      <primitive id="fence" class="stonith" type="external/ec2">
        <instance_attributes id="fence-p">
          <nvpair id="fence-p-tag" name="tag" value="pacemaker"/>
          <nvpair id="fence-p-profile" name="profile" value="cluster"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="apart" rsc="ers10" with-rsc="ascs00" score="-5000"/>
      <rsc_location id="follow-ers" rsc="ascs00-sap">
        <rule id="follow-ers-rule" score="2000">
          <expression id="follow-ers-if" attribute="runs_ers_HA1" operation="eq" value="1"/>
        </rule>
      </rsc_location>
      <rsc_order id="ascs-first" first="ascs00-sap" first-action="start" then="ers10-sap" then-action="stop" kind="Optional" symmetrical="false"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="defaults-resource-stickiness" name="resource-stickiness" value="1"/>
        <nvpair id="defaults-migration-threshold" name="migration-threshold" value="3"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
