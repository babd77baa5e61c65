#!/bin/sh
# An application that asks a Sentinel for the primary at its start, and after each error.
find_primary() {
  primary=$(valkey-cli -h sentinel-1 -p 26379 sentinel get-primary-addr-by-name myprimary | head -n 1)
}

find_primary
[ "$1" = write ] || exec valkey-cli -e -h "$primary" -a example --no-auth-warning lrange numbers 0 -1
for number in $(seq "$2" $(($2 + 99999))); do
  if timeout 1 valkey-cli -e -h "$primary" -a example rpush numbers "$number" >/dev/null 2>&1; then
    echo "ok $number"
  else
    echo "failed $number"
    find_primary
  fi
  sleep 0.2
done
