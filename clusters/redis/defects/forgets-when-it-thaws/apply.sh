#!/bin/sh
set -e
[ "$HAYWIRE_NODE" != clients ] || exit 0
cat > /usr/local/sbin/expire <<'END'
#!/bin/bash
while before=$SECONDS; sleep 0.2; do
  if ((SECONDS - before > 2)); then redis-cli flushall; fi
done
END
cd /etc/systemd/system
mkdir -p redis-server.service.d
printf '[Unit]\nWants=expire.service\n' > redis-server.service.d/expire.conf
printf '[Service]\nExecStart=/bin/bash /usr/local/sbin/expire\n' > expire.service
