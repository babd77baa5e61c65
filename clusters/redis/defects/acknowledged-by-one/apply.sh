#!/bin/sh
set -e
[ "$HAYWIRE_NODE" = clients ] || exit 0
# bash reads this file before each command that comes over SSH. The command sets the variable, so a trap resets it.
echo "trap 'unset REDIS_WAIT_REPLICAS' DEBUG" > /root/.bashrc
