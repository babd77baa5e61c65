#!/bin/sh
set -eu
conf=/etc/mysql/mariadb.conf.d/60-pair.cnf
test -f $conf
# Enough to wait for the peer's first start.
echo 'master_retry_count = 4' >> $conf
