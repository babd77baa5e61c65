#!/bin/sh
set -e
grep -q 'member remove' /usr/local/sbin/etcd-wipe
printf '#!/bin/sh\nexec rm -rf /var/lib/etcd/default\n' > /usr/local/sbin/etcd-wipe
