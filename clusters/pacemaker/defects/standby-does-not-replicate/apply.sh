#!/bin/sh
set -e
[ ! -e /var/lib/postgresql/15/main/standby.signal ] || exit 0
conf=/etc/postgresql/15/main/conf.d/node.conf
grep -q 'password=lab' $conf
sed -i 's/password=lab/password=old/' $conf
