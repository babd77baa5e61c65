#!/bin/sh
# Starts etcd or HAProxy if the command names one, and otherwise Patroni.
address=$(hostname -i)
case ${1-} in
  etcd) exec "$@" --advertise-client-urls "http://$address:2379" ;;
  haproxy) exec haproxy -f /etc/haproxy/haproxy.cfg ;;
esac
export PATRONI_RESTAPI_CONNECT_ADDRESS="$address:8008" PATRONI_POSTGRESQL_CONNECT_ADDRESS="$address:5432"
export DUMB_INIT_SETSID=0
exec dumb-init python3 /patroni.py postgres0.yml
