#!/bin/sh
set -e
echo ETCD_FORCE_NEW_CLUSTER=true >> /etc/default/etcd
