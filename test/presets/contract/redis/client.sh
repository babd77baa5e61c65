#!/bin/bash
# An application that keeps its connection to the master, and asks a Sentinel again after each error.
cli=${CLI:-redis-cli} sentinel_port=${SENTINEL_PORT:-5000} name=${MASTER_NAME:-mymaster}

become_client() {
  master=$("$cli" -h sentinel-1 -p "$sentinel_port" sentinel get-master-addr-by-name "$name" 2>/dev/null | head -n 1)
  [ -z "$PASSWORD" ] || export REDISCLI_AUTH=$PASSWORD
  exec "$cli" -h "$master" "$@"
}

[ "$1" = write ] || become_client -e smembers numbers
trap '' PIPE
for ((number = $2; ; number++)); do
  coproc become_client 2>&1
  while echo "sadd numbers $number" >&"${COPROC[1]}" && read -rt 1 said <&"${COPROC[0]}" && [ "$said" = 1 ]; do
    echo "ok $((number++))"
    sleep 0.2
  done
  echo "failed $number"
  kill $!
  wait
  sleep 0.2
done
