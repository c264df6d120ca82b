<!-- A web server with a secondary private address and an Elastic IP, in one subnet of AWS. -->
<cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="31" num_updates="0" have-quorum="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="web"/>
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
      <group id="web">
        <primitive id="private" class="ocf" provider="heartbeat" type="awsvip">
          <instance_attributes id="private-p">
            <nvpair id="private-p-secondary_private_ip" name="secondary_private_ip" value="10.0.1.77"/>
          </instance_attributes>
        </primitive>
        <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="address-p">
            <nvpair id="address-p-ip" name="ip" value="10.0.1.77"/>
          </instance_attributes>
        </primitive>
        <primitive id="public" class="ocf" provider="heartbeat" type="awseip">
          <instance_attributes id="public-p">
            <nvpair id="public-p-elastic_ip" name="elastic_ip" value="203.0.113.7"/>
            <nvpair id="public-p-allocation_id" name="allocation_id" value="eipalloc-0a1"/>
            <nvpair id="public-p-private_ip_address" name="private_ip_address" value="10.0.1.77"/>
          </instance_attributes>
        </primitive>
        <primitive id="httpd" class="ocf" provider="heartbeat" type="apache">
          <instance_attributes id="httpd-p">
            <nvpair id="httpd-p-configfile" name="configfile" value="/etc/httpd/conf/httpd.conf"/>
          </instance_attributes>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_location id="prefer-a" rsc="web" node="node-a" score="INFINITY"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="defaults-resource-stickiness" name="resource-stickiness" value="1"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
