# The shape of https://github.com/patroni/patroni/blob/master/Dockerfile, which also has etcd and HAProxy. It has curl,
# BusyBox in place of procps, no volume and no psql but the one in PostgreSQL's folder.
ARG BASE
FROM ${BASE}
ARG DEBIAN_FRONTEND=noninteractive
ARG PG_MAJOR
RUN groupadd --system --gid 999 postgres \
 && useradd --system --uid 999 --gid postgres --create-home --shell /bin/bash postgres \
 && mkdir /etc/postgresql-common && echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.conf \
 && apt-get update && apt-get install -y --no-install-recommends \
      postgresql-$PG_MAJOR patroni python3-etcd etcd-server etcd-client haproxy busybox curl dumb-init jq
RUN mv /usr/bin/patroni /patroni.py && ln -s /usr/lib/python3/dist-packages/patroni /patroni \
 && mv /usr/bin/patronictl /usr/bin/etcd /usr/bin/etcdctl /usr/local/bin/ \
 && find /usr/bin -lname '*pg_wrapper' -delete \
 && for name in ps pgrep pkill setpriv flock systemctl journalctl; do rm -f /bin/$name /usr/bin/$name; done \
 && busybox --install -s \
 && chown -R postgres:postgres /run /var/log
COPY entrypoint.sh /
COPY haproxy.cfg /etc/haproxy/
COPY --chown=postgres:postgres postgres0.yml /home/postgres/
ENV PATH=$PATH:/usr/lib/postgresql/$PG_MAJOR/bin PGDATA=/home/postgres/data LANG=C.UTF-8 LC_ALL=C.UTF-8 ETCDCTL_API=3
WORKDIR /home/postgres
USER postgres
ENTRYPOINT ["/bin/sh", "/entrypoint.sh"]
