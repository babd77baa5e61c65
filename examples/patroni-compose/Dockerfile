# One image for etcd, HAProxy and Patroni, from Debian's packages.
ARG BASE=debian:bookworm-slim
FROM ${BASE}
# Patroni creates the database. The package ssl-cert makes a self-signed certificate.
RUN mkdir /etc/postgresql-common && echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.conf \
 && apt-get update \
 && apt-get install -y --no-install-recommends postgresql-15 patroni python3-etcd etcd-server haproxy ssl-cert tini
COPY entrypoint.sh haproxy.cfg patroni.yml /cluster/
ENV PATH=/usr/lib/postgresql/15/bin:$PATH
USER postgres
ENTRYPOINT ["tini", "--", "sh", "/cluster/entrypoint.sh"]
