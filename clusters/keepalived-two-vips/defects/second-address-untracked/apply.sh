#!/bin/sh
set -eu
sed -i '/^vrrp_instance two/,$ { /^ *gateway$/d }' /etc/keepalived/keepalived.conf
# web-1 is preferred for both addresses, so that its isolation concerns both.
sed -i '/^vrrp_instance two/,$ s/@web-1 priority 100/@web-1 priority 200/' /etc/keepalived/keepalived.conf
