#!/bin/sh
# Starts etcd or HAProxy if the command names one, and otherwise Patroni.
set -eu
cd /var/lib/postgresql
name=$(hostname)
case "${1-}" in
  etcd)
    exec etcd --name "$name" --initial-advertise-peer-urls "http://$name:2380" \
      --advertise-client-urls "http://$name:2379"
    ;;
  haproxy) exec haproxy -f /cluster/haproxy.cfg ;;
esac
address=$(hostname -i)
export PATRONI_RESTAPI_CONNECT_ADDRESS="$address:8008" PATRONI_POSTGRESQL_CONNECT_ADDRESS="$address:5432"
exec patroni /cluster/patroni.yml
