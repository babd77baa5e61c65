#!/bin/sh
set -e
[ "$HAYWIRE_NODE" != clients ] || exit 0
echo ETCD_FORCE_NEW_CLUSTER=true >> /etc/default/etcd
