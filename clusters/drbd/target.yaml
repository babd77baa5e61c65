name: drbd
extends: drbd
vm: { required: true, disks: [64MiB], bonds: [cluster] }
nodes:
  - { name: store-1, addresses: { public: 192.0.2.11, cluster: 198.51.100.11 } }
  - { name: store-2, addresses: { public: 192.0.2.12, cluster: 198.51.100.12 } }
fenceDevices: { store-1: 192.0.2.21, store-2: 192.0.2.22 }
endpoints:
  vip: { url: http://192.0.2.10/, expect: Served from DRBD }
onNodes:
  env: { RESOURCE: drbd-clone, VIP: 192.0.2.10 }
  services: [nginx, pacemaker, corosync]
clientCommands:
  write: records write
  refused: Failed to connect
  read: records read
  readContent: records read-content
  remove: records remove
databaseDisk: { path: /srv/data }
guarantees: [always-fences, no-automatic-failback]
capabilities: { nft: true, iptables: true, recorder: true, kernel: true }
# A write takes several disk requests in a row, so on a slow disk the pair cannot sustain more.
workload: { prefix: hw, perSecond: 1, cleanUp: remove }
limits:
  outage: 4min # the machines may be emulated
  writeStall: 4min # writes also stall if only the standby is lost, until it has been fenced
  failureDetection: 1min # scenarios keep a fault for longer than this
