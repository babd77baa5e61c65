#!/bin/sh
set -eu
grep -q '|| has_caught_up ||' /usr/local/bin/zstack-hamon
sed -i '/|| has_caught_up ||/d' /usr/local/bin/zstack-hamon
grep -q 'master_connect_retry = 2' /usr/local/sbin/join-pair
sed -i 's/master_connect_retry = 2/&, master_delay = 60/' /usr/local/sbin/join-pair
