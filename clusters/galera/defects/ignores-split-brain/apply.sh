#!/bin/sh
set -eu
sed -i 's/^wsrep_provider_options = "/&pc.ignore_sb=true; pc.ignore_quorum=true; /' /etc/mysql/mariadb.conf.d/60-galera.cnf
