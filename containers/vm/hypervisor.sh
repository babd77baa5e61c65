#!/bin/sh
# hypervisor BRIDGE=ADDRESS…: the command of a node's container. It hands the container's addresses over to the virtual
# machine, by putting each interface into a bridge, and runs a libvirt daemon that knows only this machine.
set -eu

for network; do
  card=$(ip -oneline address show to "${network#*=}" | cut -d ' ' -f 2)
  bridge=${network%=*}
  ip address flush dev "$card"
  ip link add "$bridge" up type bridge
  ip link set "$card" master "$bridge"
  # The engine's bridge may send the guest's broadcasts back (hairpin mode). The guest would then seem to be outside.
  bridge link set dev "$card" learning off
done

mkdir -p /etc/libvirt
# Only the lab's owner can enter the folder that contains /shared.
cat > /etc/libvirt/libvirtd.conf <<'END'
unix_sock_dir = "/shared"
unix_sock_rw_perms = "0777"
auth_unix_rw = "none"
END
# The container confines QEMU, and lacks the privileges for libvirt's own means.
cat > /etc/libvirt/qemu.conf <<'END'
user = "root"
group = "root"
security_driver = "none"
dynamic_ownership = 0
remember_owner = 0
namespaces = []
cgroup_controllers = []
stdio_handler = "file"
END
exec libvirtd
