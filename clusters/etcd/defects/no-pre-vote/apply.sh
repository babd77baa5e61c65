#!/bin/sh
set -e
[ "$HAYWIRE_NODE" != clients ] || exit 0
grep -q '^ETCD_PRE_VOTE=true' /etc/default/etcd
sed -i '/^ETCD_PRE_VOTE=/d' /etc/default/etcd
