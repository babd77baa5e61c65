#!/bin/bash
# Creates the database at the first start, and runs the init scripts.
set -e
[ "$1" = postgres ] || exec "$@"
[ "$(id -u)" != 0 ] || exec gosu postgres "$0" "$@"
if [ ! -s "$PGDATA/PG_VERSION" ]; then
  initdb --pwfile=<(echo "$POSTGRES_PASSWORD")
  echo "listen_addresses = '*'" >> "$PGDATA/postgresql.conf"
  # This method uses SCRAM if the password is stored that way, which is the default from version 14.
  echo 'host all all all md5' >> "$PGDATA/pg_hba.conf"
  shopt -s nullglob
  for script in /docker-entrypoint-initdb.d/*.sh; do bash "$script"; done
fi
exec "$@"
