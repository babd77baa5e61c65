ARG BASE
FROM ${BASE}
RUN mkdir /etc/postgresql-common && echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.conf \
 && apt-get update \
 && apt-get install -y --no-install-recommends \
      corosync pacemaker pacemaker-cli-utils pcs fence-agents resource-agents-paf postgresql-15 nginx-light

# Every node unpacks the same empty database at its first start. Small WAL segments make pg_rewind fast.
RUN echo lab > /tmp/password \
 && pg_createcluster 15 main --start-conf=disabled -- --data-checksums --wal-segsize=1 --no-sync \
      --auth=md5 --pwfile=/tmp/password \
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
