<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="stonith-action" name="stonith-action" value="off"/>
        <nvpair id="dc-deadtime" name="dc-deadtime" value="5s"/>
        <!-- Emulation makes the load look high, and Pacemaker would then hold actions back. -->
        <nvpair id="load-threshold" name="load-threshold" value="0%"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="store-1"/>
      <node id="2" uname="store-2"/>
    </nodes>
    <resources>
      <clone id="drbd-clone">
        <meta_attributes id="drbd-clone-meta">
          <nvpair id="drbd-clone-promotable" name="promotable" value="true"/>
          <nvpair id="drbd-clone-notify" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="drbd" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="drbd-parameters">
            <nvpair id="drbd-resource" name="drbd_resource" value="data"/>
          </instance_attributes>
          <operations>
            <op id="drbd-monitor-primary" name="monitor" interval="29s" role="Promoted"/>
            <op id="drbd-monitor-standby" name="monitor" interval="31s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <group id="service">
        <primitive id="files" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="files-parameters">
            <nvpair id="files-device" name="device" value="/dev/drbd0"/>
            <nvpair id="files-directory" name="directory" value="/srv/data"/>
            <nvpair id="files-fstype" name="fstype" value="ext4"/>
            <!-- nginx does not sync the files that it writes. The journal's options make each sync shorter. -->
            <nvpair id="files-options" name="options" value="sync,noatime,data=journal,journal_async_commit"/>
          </instance_attributes>
          <operations>
            <op id="files-monitor" name="monitor" interval="60s"/>
          </operations>
        </primitive>
        <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip-parameters">
            <nvpair id="vip-ip" name="ip" value="192.0.2.10"/>
            <nvpair id="vip-cidr_netmask" name="cidr_netmask" value="24"/>
          </instance_attributes>
          <operations>
            <op id="vip-monitor" name="monitor" interval="30s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="fence-store-1" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-store-1-parameters">
          <nvpair id="fence-store-1-host" name="pcmk_host_list" value="store-1"/>
          <nvpair id="fence-store-1-ip" name="ip" value="192.0.2.21"/>
          <nvpair id="fence-store-1-username" name="username" value="admin"/>
          <nvpair id="fence-store-1-password" name="password_script" value="/bin/cat /etc/bmc-password"/>
          <nvpair id="fence-store-1-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-store-1-cipher" name="cipher" value="3"/>
        </instance_attributes>
      </primitive>
      <primitive id="fence-store-2" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-store-2-parameters">
          <nvpair id="fence-store-2-host" name="pcmk_host_list" value="store-2"/>
          <nvpair id="fence-store-2-ip" name="ip" value="192.0.2.22"/>
          <nvpair id="fence-store-2-username" name="username" value="admin"/>
          <nvpair id="fence-store-2-password" name="password_script" value="/bin/cat /etc/bmc-password"/>
          <nvpair id="fence-store-2-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-store-2-cipher" name="cipher" value="3"/>
          <!-- In a partition, each node tries to fence the other. This delay lets store-2 win. -->
          <nvpair id="fence-store-2-delay" name="pcmk_delay_base" value="15s"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="service-with-primary" rsc="service" with-rsc="drbd-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="promote-then-service" first="drbd-clone" first-action="promote" then="service" then-action="start"/>
      <rsc_location id="fence-store-1-elsewhere" rsc="fence-store-1" node="store-1" score="-INFINITY"/>
      <rsc_location id="fence-store-2-elsewhere" rsc="fence-store-2" node="store-2" score="-INFINITY"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="resource-stickiness" name="resource-stickiness" value="100"/>
        <nvpair id="failure-timeout" name="failure-timeout" value="60s"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="operation-defaults">
        <nvpair id="timeout" name="timeout" value="120s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status/>
</cib>
