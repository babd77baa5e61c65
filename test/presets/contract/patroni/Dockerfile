# Like Patroni's own image, this has Patroni, PostgreSQL, etcd and HAProxy, and runs as postgres.
ARG BASE=debian:bookworm-slim
FROM ${BASE}
RUN mkdir /etc/postgresql-common && echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.conf \
 && apt-get update \
 && apt-get install -y --no-install-recommends postgresql-15 patroni python3-etcd etcd-server haproxy ssl-cert tini
RUN install -d -o postgres -g postgres /home/postgres
COPY entrypoint.sh /
COPY haproxy.cfg /etc/haproxy/
COPY postgres0.yml /home/postgres/
ENV PATH=$PATH:/usr/lib/postgresql/15/bin PGDATA=/home/postgres/data LANG=C.UTF-8
WORKDIR /home/postgres
USER postgres
ENTRYPOINT ["/bin/sh", "/entrypoint.sh"]
