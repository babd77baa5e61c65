#!/bin/bash
# Creates the database at the first start. With the official image, an init script would allow replication.
set -e
[ "$1" = postgres ] || exec "$@"
[ "$(id -u)" != 0 ] || exec gosu postgres "$0" "$@"
if [ ! -s "$PGDATA/PG_VERSION" ]; then
  initdb --pwfile=<(echo "$POSTGRES_PASSWORD")
  echo "listen_addresses = '*'" >> "$PGDATA/postgresql.conf"
  echo 'host all,replication all all scram-sha-256' >> "$PGDATA/pg_hba.conf"
fi
exec "$@"
