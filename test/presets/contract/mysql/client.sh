#!/bin/bash
# An application that stays with one member, and turns to the next after a failure. Secondaries refuse its writes.
mapfile -t nodes < <(getent hosts mysql-1 mysql-2 mysql-3 | cut -d ' ' -f 1)
export MYSQL_PWD=example
at=0
query() {
  timeout 1 mysql -h "${nodes[at]}" -uroot -NB -e "$1" && return
  at=$(((at + 1) % 3))
  return 1
}

if [ "$1" = read ]; then
  all="select n from app.numbers, performance_schema.replication_group_members
    where member_id = @@server_uuid and member_role = 'PRIMARY'"
  for node in "${nodes[@]}"; do mysql -h "$node" -uroot -NB -e "$all" || exit; done
  exit
fi
setup='create database if not exists app; create table if not exists app.numbers (n bigint primary key)'
until query "$setup"; do sleep 1; done
for ((n = $2; ; n++)); do
  node=mysql-$((at + 1))
  if query "insert into app.numbers values ($n)"; then echo "ok $n $node"; else echo "failed $n $node"; fi
  sleep 0.2
done
