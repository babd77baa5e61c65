#!/bin/sh
set -e
# Linux, Documentation/networking/bonding.rst: without miimon or arp_interval, a bond cannot detect a lost link.
mkdir -p /etc/systemd/system/corosync.service.d
printf '[Service]\nExecStartPre=ip link set bond0 type bond miimon 0\n' > /etc/systemd/system/corosync.service.d/bond.conf
