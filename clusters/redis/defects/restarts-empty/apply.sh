#!/bin/sh
set -e
[ "$HAYWIRE_NODE" != clients ] || exit 0
grep -q '^appendonly yes' /etc/redis/redis.conf
sed -i 's/^appendonly yes/save ""/' /etc/redis/redis.conf
# Sentinel's default is 30 s, so it does not notice the restart.
sed -i '/down-after-milliseconds/d' /etc/redis/sentinel.conf
