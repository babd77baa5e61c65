#!/bin/sh
set -eu
monitor=/usr/local/bin/zstack-hamon
grep -q '^while :; do$' $monitor
sed -i '/^while :; do$/r /dev/stdin' $monitor << 'END'
  case $(replication | field Slave_IO_Running) in
    Yes) has_replicated=true ;;
    Connecting) [ -z "${has_replicated-}" ] || mariadb -e 'stop slave' ;;
  esac
END
