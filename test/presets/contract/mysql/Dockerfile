# The shape of https://github.com/docker-library/mysql/blob/master/8.4/Dockerfile.oracle: no procps, no iproute2.
ARG BASE
FROM ${BASE}
RUN groupadd --system --gid 999 mysql && useradd --system --uid 999 --gid mysql --home-dir /var/lib/mysql mysql \
 && ln -s /opt/conda/bin/mysql /opt/conda/bin/mysqladmin /opt/conda/bin/mysqldump /usr/bin/ \
 && ln -s /opt/conda/bin/mysqld /usr/sbin/ \
 && install -d -m 1777 -o mysql -g mysql /var/lib/mysql /var/run/mysqld && mkdir -p /etc/mysql/conf.d \
 && printf '%s\n' '[mysqld]' host-cache-size=0 skip-name-resolve datadir=/var/lib/mysql user=mysql \
      socket=/var/run/mysqld/mysqld.sock pid-file=/var/run/mysqld/mysqld.pid \
      '[client]' socket=/var/run/mysqld/mysqld.sock '!includedir /etc/mysql/conf.d/' > /etc/my.cnf
COPY docker-entrypoint.sh /usr/local/bin/
VOLUME /var/lib/mysql
EXPOSE 3306 33060
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["mysqld"]
