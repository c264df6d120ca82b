<!-- An NFS server on a shared LVM volume, in one group, as is usual on Red Hat. -->
<cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="31" num_updates="0" have-quorum="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="nfs"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node-a"/>
      <node id="2" uname="node-b"/>
    </nodes>
    <resources>
      <primitive id="pdu" class="stonith" type="fence_apc_snmp">
        <instance_attributes id="pdu-p">
          <nvpair id="pdu-p-ip" name="ip" value="pdu.example.com"/>
          <nvpair id="pdu-p-pcmk_host_map" name="pcmk_host_map" value="node-a:1;node-b:2"/>
        </instance_attributes>
      </primitive>
      <group id="nfs">
        <primitive id="lvm" class="ocf" provider="heartbeat" type="LVM-activate">
          <instance_attributes id="lvm-p">
            <nvpair id="lvm-p-vgname" name="vgname" value="share"/>
            <nvpair id="lvm-p-vg_access_mode" name="vg_access_mode" value="system_id"/>
          </instance_attributes>
        </primitive>
        <primitive id="share" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="share-p">
            <nvpair id="share-p-device" name="device" value="/dev/share/data"/>
            <nvpair id="share-p-directory" name="directory" value="/srv/share"/>
            <nvpair id="share-p-fstype" name="fstype" value="xfs"/>
          </instance_attributes>
          <operations>
            <op id="share-op1" name="monitor" interval="20s" timeout="40s"/>
          </operations>
        </primitive>
        <primitive id="daemon" class="ocf" provider="heartbeat" type="nfsserver">
          <instance_attributes id="daemon-p">
            <nvpair id="daemon-p-nfs_shared_infodir" name="nfs_shared_infodir" value="/srv/share/state"/>
            <nvpair id="daemon-p-nfs_no_notify" name="nfs_no_notify" value="true"/>
          </instance_attributes>
        </primitive>
        <primitive id="export" class="ocf" provider="heartbeat" type="exportfs">
          <instance_attributes id="export-p">
            <nvpair id="export-p-clientspec" name="clientspec" value="10.0.0.0/24"/>
            <nvpair id="export-p-options" name="options" value="rw,sync"/>
            <nvpair id="export-p-directory" name="directory" value="/srv/share/files"/>
            <nvpair id="export-p-fsid" name="fsid" value="0"/>
          </instance_attributes>
        </primitive>
        <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="address-p">
            <nvpair id="address-p-ip" name="ip" value="10.0.0.20"/>
            <nvpair id="address-p-cidr_netmask" name="cidr_netmask" value="24"/>
          </instance_attributes>
        </primitive>
        <primitive id="notify" class="ocf" provider="heartbeat" type="nfsnotify">
          <instance_attributes id="notify-p">
            <nvpair id="notify-p-source_host" name="source_host" value="10.0.0.20"/>
          </instance_attributes>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_location id="prefer-b" rsc="nfs" node="node-b" score="200"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="defaults-resource-stickiness" name="resource-stickiness" value="100"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
