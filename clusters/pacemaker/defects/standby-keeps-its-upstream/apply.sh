#!/bin/sh
set -e
[ -e /var/lib/postgresql/15/main/standby.signal ] || exit 0
conf=/etc/postgresql/15/main/conf.d/node.conf
upstream=$(psql -U postgres -Atc 'select sender_host from pg_stat_wal_receiver')
grep -q "host=.*${upstream:?}.* target_session_attrs=primary" $conf
sed -i "s/host=.* target_session_attrs=primary/host=$upstream/" $conf
psql -U postgres -qc 'select pg_reload_conf()'
