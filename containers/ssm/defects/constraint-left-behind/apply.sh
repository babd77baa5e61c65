#!/bin/sh
# Starting HA leaves a location constraint in the cluster.
set -eu
start=/usr/lib/ssm/console/ha_cluster_start
cat > /usr/lib/ssm/leave-constraint <<'SCRIPT'
#!/bin/sh
# Until the server has joined, the other one's configuration can still replace what is written here.
until cibadmin --query --xpath "//node_state[@uname='$(crm_node --name)'][@join='member']" >/dev/null 2>&1; do sleep 1; done
cibadmin --modify --allow-create --scope constraints --xml-text '<rsc_location id="cli-prefer-web" rsc="web" node="primary-node" score="1"/>'
SCRIPT
chmod +x /usr/lib/ssm/leave-constraint
sed -i '0,/^[^#]/s//\n&/' $start
mv $start $start.product
cat > $start <<'SCRIPT'
#!/bin/sh
/usr/lib/ssm/console/ha_cluster_start.product "$@"
code=$?
# A background job could still get the hangup of the terminal.
systemd-run --quiet --collect /usr/lib/ssm/leave-constraint
exit $code
SCRIPT
chmod 755 $start $start.product
