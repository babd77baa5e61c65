# The shape of https://github.com/docker-library/postgres/blob/master/18/trixie/Dockerfile: no curl, no procps.
ARG BASE
FROM ${BASE}
ARG PG_MAJOR
RUN groupadd --system --gid 999 postgres \
 && useradd --system --uid 999 --gid postgres --home-dir /var/lib/postgresql --shell /bin/bash postgres \
 && mkdir /etc/postgresql-common && echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.conf \
 && apt-get update && apt-get install -y --no-install-recommends gosu locales \
 && localedef -i en_US -f UTF-8 en_US.UTF-8 \
 && if [ -d /opt/conda ]; then \
      mkdir -p /usr/lib/postgresql/$PG_MAJOR/bin && cd /opt/conda/bin \
      && ln -s $PWD/postgres $PWD/initdb $PWD/psql $PWD/pg_* /usr/lib/postgresql/$PG_MAJOR/bin/; \
    else apt-get install -y --no-install-recommends postgresql-$PG_MAJOR; fi
# Debian's packages bring these along in some suites.
RUN cd /usr/bin && rm -f ps pgrep pkill systemctl journalctl
# Version 18 moved both the data and the volume.
ARG PGDATA
ARG DATA
RUN install -d -m 1777 -o postgres -g postgres /var/lib/postgresql $DATA \
 && install -d -m 3777 -o postgres -g postgres /var/run/postgresql && mkdir /docker-entrypoint-initdb.d
ENV PG_MAJOR=$PG_MAJOR PATH=$PATH:/usr/lib/postgresql/$PG_MAJOR/bin PGDATA=$PGDATA LANG=en_US.utf8
COPY docker-entrypoint.sh /usr/local/bin/
VOLUME $DATA
EXPOSE 5432
STOPSIGNAL SIGINT
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["postgres"]
