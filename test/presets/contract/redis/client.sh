#!/bin/sh
# An application that asks a Sentinel for the master before each command.
on_master() {
  master=$(redis-cli -h sentinel-1 -p 5000 sentinel get-master-addr-by-name mymaster | head -n 1)
  timeout 1 redis-cli -e -h "$master" "$@"
}

if [ "$1" = read ]; then
  on_master smembers numbers
  exit
fi
number=$2
while sleep 0.2; do
  if on_master sadd numbers "$number" >/dev/null 2>&1; then echo "ok $number"; else echo "failed $number"; fi
  number=$((number + 1))
done
