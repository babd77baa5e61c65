#!/bin/sh
set -e
[ "$HAYWIRE_NODE" != clients ] || exit 0
# Patroni's local file overrides the cluster's settings. It is read at the next start.
cat > /etc/systemd/system/patroni.service.d/local-settings.conf <<'END'
[Service]
ExecStartPre=+/bin/sed -i -e '/^  parameters:/d' \
  -e '/^  bin_dir:/{p;s/bin_dir.*/parameters: { work_mem: 4MB }/}' /etc/patroni/config.yml
END
