#!/bin/sh
# The network card drops every ARP broadcast from the virtual IP. Replies still pass.
set -eu
cat > /etc/keepalived/no-announcements.nft <<'END'
table netdev announcements {
  chain out {
    type filter hook egress device eth0 priority 0
    ether daddr ff:ff:ff:ff:ff:ff arp saddr ip 192.0.2.10 drop
  }
}
END
printf '[Service]\nExecStartPre=/usr/sbin/nft -f /etc/keepalived/no-announcements.nft\n' \
  > /etc/systemd/system/keepalived.service.d/no-announcements.conf
