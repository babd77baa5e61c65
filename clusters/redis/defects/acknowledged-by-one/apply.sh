#!/bin/sh
set -e
[ "$HAYWIRE_NODE" = clients ] || exit 0
# bash reads this file before each command that comes over SSH.
echo 'export REDIS_WAIT_REPLICAS=0' > /root/.bashrc
