# The shape of https://github.com/MariaDB/mariadb-docker/blob/master/11.8/Dockerfile: procps, but no curl.
ARG BASE
FROM ${BASE}
RUN groupadd --system --gid 999 mysql && useradd --system --uid 999 --gid mysql --home-dir /var/lib/mysql mysql \
 && apt-get update && apt-get install -y --no-install-recommends \
      systemd-standalone-sysusers systemd-standalone-tmpfiles mariadb-server galera-4 gosu procps
RUN rm -rf /var/lib/mysql /var/lib/mariadb && install -d -o mysql -g mysql /var/lib/mysql /run/mysqld \
 && sed -i -E '/^(bind-address|datadir|user)\b/d' /etc/mysql/mariadb.conf.d/50-server.cnf \
 && printf '%s\n' '[mariadbd]' host-cache-size=0 skip-name-resolve datadir=/var/lib/mysql \
      > /etc/mysql/mariadb.conf.d/05-skipcache.cnf
ARG ADDED_PACKAGE
RUN [ -z "$ADDED_PACKAGE" ] || apt-get install -y --no-install-recommends "$ADDED_PACKAGE"
ENV LANG=C.UTF-8
COPY docker-entrypoint.sh /usr/local/bin/
VOLUME /var/lib/mysql
EXPOSE 3306
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["mariadbd"]
