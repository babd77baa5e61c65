ARG BASE
FROM ${BASE}
RUN apt-get update && apt-get install -y --no-install-recommends keepalived mariadb-server python3-pymysql \
 && systemctl disable mariadb.socket
