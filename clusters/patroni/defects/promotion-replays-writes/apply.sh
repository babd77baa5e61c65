#!/bin/sh
set -e
[ "$HAYWIRE_NODE" != clients ] || exit 0
cat > /usr/local/sbin/replay <<'END'
#!/bin/sh
sql() { psql -h /run/postgresql -U postgres -Atqc "$1"; }
until sql 'select pg_is_in_recovery()' | grep -q t; do sleep 0.5; done
until sql 'select pg_is_in_recovery()' | grep -q f; do sleep 0.5; done
sql 'insert into haywire select number, name, content from haywire order by number desc limit 3'
END
cd /etc/systemd/system
mkdir -p patroni.service.d
printf '[Unit]\nWants=replay.service\n' > patroni.service.d/replay.conf
printf '[Service]\nExecStart=/bin/sh /usr/local/sbin/replay\n' > replay.service
