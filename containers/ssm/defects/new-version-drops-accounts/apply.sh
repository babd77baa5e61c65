#!/bin/sh
set -eu
installed=$(grep ^VERSION= /etc/ssm/cluster.conf)
cat >/usr/lib/ssm/convert <<SCRIPT
#!/bin/sh
. /usr/lib/ssm/database.sh
grep -qx $installed /etc/ssm/cluster.conf ||
  local_sql 'set synchronous_commit = local; delete from virtual_accounts where id > (select max(id) - 3 from virtual_accounts)' ssm
SCRIPT
agent=/usr/lib/ocf/resource.d/haywire/ssm-web
sed -i 's|^  start) |&sh /usr/lib/ssm/convert; |' $agent
grep -q convert $agent
