#!/bin/sh
# Requests a page from the virtual address. There are no records to read back.
number=$2
while sleep 0.2; do
  if curl -sSf --noproxy '*' --max-time 0.5 -o /dev/null "${URL:-http://10.94.1.200/}"; then
    echo "ok $number"
  else
    echo "failed $number"
  fi
  number=$((number + 1))
done
