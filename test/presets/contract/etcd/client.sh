#!/bin/sh
# Writes keys with etcdctl, and moves on to the next member after a failure.
member=1
ask() {
  etcdctl --endpoints "etcd-$member:2379" "$@"
}

if [ "$1" = read ]; then
  ask get --prefix --print-value-only contract/
  exit
fi

number=$2
while sleep 0.2; do
  if ask --dial-timeout 1s --command-timeout 1s put "contract/$number" "$number" >/dev/null; then
    echo "ok $number"
  else
    echo "failed $number etcd-$member"
    member=$((member % 3 + 1))
  fi
  number=$((number + 1))
done
