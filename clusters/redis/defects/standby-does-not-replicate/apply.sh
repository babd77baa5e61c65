#!/bin/sh
set -e
[ "$HAYWIRE_NODE" != clients ] || exit 0
# On the command line, because Sentinel rewrites redis.conf. It takes effect at the next start.
mkdir -p /etc/systemd/system/redis-server.service.d
cat > /etc/systemd/system/redis-server.service.d/masterauth.conf <<'END'
[Service]
ExecStart=
ExecStart=/usr/bin/redis-server /etc/redis/redis.conf --supervised systemd --daemonize no --masterauth outdated
END
