#!/bin/sh
set -e
grep -q '^ETCD_PRE_VOTE=true' /etc/default/etcd
sed -i '/^ETCD_PRE_VOTE=/d' /etc/default/etcd
