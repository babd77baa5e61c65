#!/bin/sh
# Creates the database and root's logins at the first start.
set -e
case $1 in -*) set -- mariadbd "$@" ;; esac
[ "$1" = mariadbd ] || exec "$@"
[ "$(id -u)" != 0 ] || exec gosu mysql "$0" "$@"
if [ ! -d /var/lib/mysql/mysql ]; then
  mariadb-install-db --skip-test-db --auth-root-authentication-method=normal --wsrep-on=OFF
  mariadbd --bootstrap --wsrep-on=OFF <<END
flush privileges;
drop user if exists root@'127.0.0.1', root@'::1';
alter user root@localhost identified by '$MARIADB_ROOT_PASSWORD';
grant all on *.* to root@'%' identified by '$MARIADB_ROOT_PASSWORD' with grant option;
END
fi
exec "$@"
