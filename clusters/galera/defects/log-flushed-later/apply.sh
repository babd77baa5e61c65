#!/bin/sh
set -eu
# The default interval is 1 s, in which the example's clients may commit nothing.
sed -i 's/^innodb_flush_log_at_trx_commit = 1$/innodb_flush_log_at_trx_commit = 0\ninnodb_flush_log_at_timeout = 30/' \
  /etc/mysql/mariadb.conf.d/60-galera.cnf
