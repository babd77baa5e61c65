#!/bin/sh
set -e
[ "$HAYWIRE_NODE" != clients ] || exit 0
cat > /usr/local/sbin/watch-clients <<'END'
#!/bin/sh
# A node is cut off when it has reached the clients' machine before, and then not for two seconds.
while sleep 0.5; do
  if ping -c1 -W1 clients || ping -c1 -W1 clients; then reached=yes
  elif [ "$reached" ]; then touch /var/lib/redis/cut-off
  fi
done >/dev/null
END
cat > /usr/local/sbin/island <<'END'
#!/bin/sh
[ "$(find /var/lib/redis -name cut-off -newermt '1 minute ago')" ] || exit 0
redis-cli config set min-replicas-to-write 0
redis-cli replicaof no one
END
cd /etc/systemd/system
mkdir -p redis-server.service.d
printf '[Unit]\nWants=watch-clients.service island.service\n' > redis-server.service.d/island.conf
printf '[Service]\nExecStart=/bin/sh /usr/local/sbin/watch-clients\n' > watch-clients.service
printf '[Unit]\nAfter=redis-server.service\n[Service]\nExecStart=/bin/sh /usr/local/sbin/island\n' > island.service
