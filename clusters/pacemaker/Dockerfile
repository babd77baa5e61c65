ARG BASE
FROM ${BASE}
RUN mkdir /etc/postgresql-common && echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.conf \
 && apt-get update \
 && apt-get install -y --no-install-recommends \
      corosync pacemaker pacemaker-cli-utils pcs fence-agents resource-agents-paf postgresql-15 nginx-light \
      adminer php-fpm php-pgsql

# Every node unpacks the same empty database at its first start. Small WAL segments make pg_rewind fast.
# In Adminer, admin can read each node's upstream and licence file. The password is the one in page-password.
RUN echo lab > /tmp/password \
 && pg_createcluster 15 main --start-conf=disabled -- --data-checksums --wal-segsize=1 --no-sync \
      --auth=md5 --pwfile=/tmp/password \
 && echo "create role admin login password 'Demo-7351' in role pg_monitor; \
      create view upstream as select status, sender_host from pg_stat_wal_receiver; \
      create extension file_fdw; \
      create server files foreign data wrapper file_fdw; \
      create foreign table licence (line text) server files options (filename '/etc/demo/licence'); \
      grant select on upstream, licence to admin" \
    | runuser -u postgres -- /usr/lib/postgresql/15/bin/postgres --single -F -D /etc/postgresql/15/main \
      -c exit_on_error=on postgres \
 && echo "include_dir = 'conf.d'" >> /etc/postgresql/15/main/postgresql.conf \
 && tar -C /var/lib/postgresql/15/main -cf /var/lib/postgresql/initial.tar . \
 && find /var/lib/postgresql/15/main -mindepth 1 -delete

# Debian's psql is a Perl script that looks for the program, and costs five times as much.
# Debian's pcsd has no web page, and pcs does not need it for commands on the local node.
RUN ln -sf /usr/lib/postgresql/15/bin/psql /usr/bin/psql \
 && install -o hacluster -g haclient -m 600 /dev/null /var/lib/pacemaker/cib/cib.xml \
 && systemctl disable pcsd pcsd-ruby postgresql logd

# PAF promotes the standby that has received the most WAL. A restarted PostgreSQL reports only the start of its current
# WAL segment as received, so also count what it has replayed.
RUN sed -i "s/= 'pg_last_wal_receive_lsn()'/= 'greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())'/" \
      /usr/lib/ocf/resource.d/heartbeat/pgsqlms
