<!-- An NFS server on DRBD, in virtual machines that vCenter fences, as is usual on SUSE. -->
<cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="31" num_updates="0" have-quorum="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node-a"/>
      <node id="2" uname="node-b"/>
    </nodes>
    <resources>
      <primitive id="vcenter" class="stonith" type="fence_vmware_rest">
        <instance_attributes id="vcenter-p">
          <nvpair id="vcenter-p-ipaddr" name="ipaddr" value="vcenter.example.com"/>
          <nvpair id="vcenter-p-login" name="login" value="cluster@vsphere.local"/>
          <nvpair id="vcenter-p-passwd" name="passwd" value="not-a-secret"/>
          <nvpair id="vcenter-p-ssl" name="ssl" value="1"/>
          <nvpair id="vcenter-p-pcmk_host_map" name="pcmk_host_map" value="node-a:vm-a;node-b:vm-b"/>
        </instance_attributes>
      </primitive>
      <clone id="disk-clone">
        <primitive id="disk" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="disk-p">
            <nvpair id="disk-p-drbd_resource" name="drbd_resource" value="nfs"/>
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
      <group id="nfs">
        <primitive id="share" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="share-p">
            <nvpair id="share-p-device" name="device" value="/dev/drbd0"/>
            <nvpair id="share-p-directory" name="directory" value="/srv/share"/>
            <nvpair id="share-p-fstype" name="fstype" value="ext4"/>
          </instance_attributes>
          <operations>
            <op id="share-op1" name="monitor" interval="20s" timeout="40s"/>
          </operations>
        </primitive>
        <primitive id="daemon" class="ocf" provider="heartbeat" type="nfsserver">
          <instance_attributes id="daemon-p">
            <nvpair id="daemon-p-nfs_shared_infodir" name="nfs_shared_infodir" value="/srv/share/state"/>
          </instance_attributes>
        </primitive>
        <primitive id="export" class="ocf" provider="heartbeat" type="exportfs">
          <instance_attributes id="export-p">
            <nvpair id="export-p-clientspec" name="clientspec" value="10.0.0.0/24"/>
            <nvpair id="export-p-directory" name="directory" value="/srv/share/files"/>
            <nvpair id="export-p-fsid" name="fsid" value="1"/>
          </instance_attributes>
        </primitive>
        <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="address-p">
            <nvpair id="address-p-ip" name="ip" value="10.0.0.21"/>
          </instance_attributes>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_order id="disk-first" first="disk-clone" first-action="promote" then="nfs" then-action="start"/>
      <rsc_colocation id="on-disk" rsc="nfs" with-rsc="disk-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_location id="prefer-b" rsc="nfs" node="node-b" score="1000"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="defaults-resource-stickiness" name="resource-stickiness" value="100"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
