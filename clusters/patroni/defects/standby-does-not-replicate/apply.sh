#!/bin/sh
set -e
[ "$HAYWIRE_NODE" != clients ] || exit 0
# Patroni reads this file only when it starts.
echo PATRONI_REPLICATION_PASSWORD=outdated >> /etc/patroni_env.conf
