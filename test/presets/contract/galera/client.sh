#!/bin/bash
# An application that stays with one node, and turns to the next after a failure.
mapfile -t nodes < <(getent hosts galera1 galera2 galera3 | cut -d ' ' -f 1)
query() {
  timeout 1 mariadb -h "${nodes[0]}" -uroot -pexample -NB -e "$1" && return
  nodes=("${nodes[@]:1}" "${nodes[0]}")
  return 1
}

if [ "$1" = read ]; then
  all='set wsrep_sync_wait = 1; select n from app.numbers'
  query "$all" || query "$all"
  exit
fi
setup='create database if not exists app; create table if not exists app.numbers (n bigint primary key)'
until query "$setup"; do sleep 1; done
for ((n = $2; ; n++)); do
  if query "insert into app.numbers values ($n)"; then echo "ok $n"; else echo "failed $n"; fi
  sleep 0.2
done
