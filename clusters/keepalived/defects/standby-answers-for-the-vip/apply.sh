#!/bin/sh
# With a local route for incoming packets, the kernel answers for an address that `ip address` does not list.
set -eu
cat > /etc/systemd/system/keepalived.service.d/local-route.conf <<'END'
[Service]
ExecStartPre=/bin/ip route replace local 192.0.2.10 dev lo table 100
ExecStartPre=-/bin/ip rule add priority 100 iif eth0 to 192.0.2.10 table 100
END
