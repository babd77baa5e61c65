ARG BASE
FROM ${BASE}
# Each node starts only one of the two services, by a file in its own folder.
RUN apt-get update && apt-get install -y --no-install-recommends mariadb-server galera-4 galera-arbitrator-4 \
 && systemctl disable mariadb mariadb.socket garb
