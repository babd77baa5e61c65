<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="stonith-action" name="stonith-action" value="off"/>
        <nvpair id="no-quorum-policy" name="no-quorum-policy" value="stop"/>
        <nvpair id="dc-deadtime" name="dc-deadtime" value="2s"/>
        <!-- A container sees the load of its host, and Pacemaker would then run only one action at a time. -->
        <nvpair id="load-threshold" name="load-threshold" value="0%"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="db-1"/>
      <node id="2" uname="db-2"/>
      <node id="3" uname="db-3"/>
    </nodes>
    <resources>
      <clone id="db-clone">
        <meta_attributes id="db-clone-meta">
          <nvpair id="db-clone-promotable" name="promotable" value="true"/>
          <nvpair id="db-clone-notify" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="db" class="ocf" provider="local" type="pgsqlms">
          <instance_attributes id="db-parameters">
            <nvpair id="db-bindir" name="bindir" value="/usr/lib/postgresql/15/bin"/>
            <nvpair id="db-pgdata" name="pgdata" value="/var/lib/postgresql/15/main"/>
            <nvpair id="db-pghost" name="pghost" value="/run/postgresql"/>
            <nvpair id="db-start_opts" name="start_opts" value="-c config_file=/etc/postgresql/15/main/postgresql.conf"/>
          </instance_attributes>
          <operations>
            <op id="db-start" name="start" interval="0s" timeout="120s"/>
            <op id="db-stop" name="stop" interval="0s" timeout="60s"/>
            <op id="db-promote" name="promote" interval="0s" timeout="90s"/>
            <op id="db-demote" name="demote" interval="0s" timeout="60s"/>
            <op id="db-notify" name="notify" interval="0s" timeout="60s"/>
            <op id="db-probe" name="monitor" interval="0s" timeout="40s"/>
            <op id="db-monitor-primary" name="monitor" interval="5s" timeout="40s" role="Promoted"/>
            <op id="db-monitor-standby" name="monitor" interval="15s" timeout="40s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="vip-parameters">
          <nvpair id="vip-ip" name="ip" value="192.0.2.10"/>
          <nvpair id="vip-cidr_netmask" name="cidr_netmask" value="24"/>
        </instance_attributes>
        <operations>
          <op id="vip-start" name="start" interval="0s" timeout="60s"/>
          <op id="vip-stop" name="stop" interval="0s" timeout="60s"/>
          <op id="vip-monitor" name="monitor" interval="15s" timeout="40s"/>
        </operations>
      </primitive>
      <primitive id="fence-db-1" class="stonith" type="fence_redfish">
        <instance_attributes id="fence-db-1-parameters">
          <nvpair id="fence-db-1-host" name="pcmk_host_list" value="db-1"/>
          <nvpair id="fence-db-1-ip" name="ip" value="192.0.2.21"/>
          <nvpair id="fence-db-1-username" name="username" value="admin"/>
          <nvpair id="fence-db-1-password" name="password_script" value="/bin/cat /etc/bmc-password"/>
          <nvpair id="fence-db-1-ssl" name="ssl_insecure" value="1"/>
        </instance_attributes>
      </primitive>
      <primitive id="fence-db-2" class="stonith" type="fence_redfish">
        <instance_attributes id="fence-db-2-parameters">
          <nvpair id="fence-db-2-host" name="pcmk_host_list" value="db-2"/>
          <nvpair id="fence-db-2-ip" name="ip" value="192.0.2.22"/>
          <nvpair id="fence-db-2-username" name="username" value="admin"/>
          <nvpair id="fence-db-2-password" name="password_script" value="/bin/cat /etc/bmc-password"/>
          <nvpair id="fence-db-2-ssl" name="ssl_insecure" value="1"/>
        </instance_attributes>
      </primitive>
      <primitive id="fence-db-3" class="stonith" type="fence_redfish">
        <instance_attributes id="fence-db-3-parameters">
          <nvpair id="fence-db-3-host" name="pcmk_host_list" value="db-3"/>
          <nvpair id="fence-db-3-ip" name="ip" value="192.0.2.23"/>
          <nvpair id="fence-db-3-username" name="username" value="admin"/>
          <nvpair id="fence-db-3-password" name="password_script" value="/bin/cat /etc/bmc-password"/>
          <nvpair id="fence-db-3-ssl" name="ssl_insecure" value="1"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="vip-with-primary" rsc="vip" with-rsc="db-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="promote-then-vip" first="db-clone" first-action="promote" then="vip" then-action="start" symmetrical="false"/>
      <rsc_order id="demote-then-no-vip" first="db-clone" first-action="demote" then="vip" then-action="stop" symmetrical="false"/>
      <rsc_location id="fence-db-1-elsewhere" rsc="fence-db-1" node="db-1" score="-INFINITY"/>
      <rsc_location id="fence-db-2-elsewhere" rsc="fence-db-2" node="db-2" score="-INFINITY"/>
      <rsc_location id="fence-db-3-elsewhere" rsc="fence-db-3" node="db-3" score="-INFINITY"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="resource-stickiness" name="resource-stickiness" value="10"/>
        <nvpair id="migration-threshold" name="migration-threshold" value="5"/>
        <nvpair id="failure-timeout" name="failure-timeout" value="60s"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
