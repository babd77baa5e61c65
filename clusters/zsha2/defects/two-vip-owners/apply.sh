#!/bin/sh
set -eu
conf=/etc/keepalived/keepalived.conf
grep -q '^    gateway$' $conf
sed -i '/^    gateway$/d' $conf
