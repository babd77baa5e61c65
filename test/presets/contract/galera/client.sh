#!/bin/bash
# An application that stays with one node, and turns to the next after a failure.
mapfile -t nodes < <(getent hosts galera1 galera2 galera3 | cut -d ' ' -f 1)
at=0
query() {
  timeout 1 mariadb -h "${nodes[at]}" -uroot -pexample -NB -e "$1" && return
  at=$(((at + 1) % 3))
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
  node=galera$((at + 1))
  if query "insert into app.numbers values ($n)"; then echo "ok $n"; else echo "failed $n $node"; fi
  sleep 0.2
done
