#!/bin/sh
# An application that knows the primary.
query() {
  timeout 2 /usr/lib/postgresql/*/bin/psql -Atq "${URL:-postgresql://postgres:example@primary}" -c "$1"
}

if [ "$1" = read ]; then
  query 'select n from numbers'
  exit
fi
until query 'create table if not exists numbers (n bigint primary key)'; do sleep 1; done
n=$2
while :; do
  if query "insert into numbers values ($n)"; then echo "ok $n"; else echo "failed $n"; fi
  n=$((n + 1))
  sleep 0.2
done
