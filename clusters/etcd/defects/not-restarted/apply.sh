#!/bin/sh
set -e
[ "$HAYWIRE_NODE" != clients ] || exit 0
rm /etc/systemd/system/etcd.service.d/restart.conf
