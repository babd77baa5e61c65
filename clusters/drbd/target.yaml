name: drbd
system: described
vm: { required: true, disks: [64MiB], bonds: [cluster] }
nodes:
  - { name: store-1, addresses: { public: 192.0.2.11, cluster: 198.51.100.11 } }
  - { name: store-2, addresses: { public: 192.0.2.12, cluster: 198.51.100.12 } }
fenceDevices: { store-1: 192.0.2.21, store-2: 192.0.2.22 }
endpoints:
  vip: { url: http://192.0.2.10/, expect: Served from DRBD }
onNodes:
  # /proc/drbd has a line such as `0: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate`, with this node first.
  isPrimary: | # starts no process, which is slow under emulation
    while read -r _ _ roles _; do case $roles in ro:Primary/*) exit 0; esac; done < /proc/drbd; exit 1
  healthCheck: | # both disks are current, and DRBD's fence handler no longer bars a node from promotion
    grep -q 'cs:Connected .* ds:UpToDate/UpToDate' /proc/drbd && ! grep -q drbd-fence /var/lib/pacemaker/cib/cib.xml
  replicatesFrom: |
    grep -Eq 'cs:(Connected|SyncTarget) ro:Secondary/Primary' /proc/drbd &&
      drbdsetup show data | sed -n '/_remote_host/,/}/s/.*ipv4 \(.*\);/\1/p'
  stop: systemctl stop pacemaker corosync
  start: systemctl start corosync pacemaker
  services: [nginx, pacemaker, corosync]
  logs: { units: [pacemaker.service], failOn: Split-Brain detected|EXT4-fs error }
clientCommands:
  write: records write
  refused: Failed to connect
  read: records read
  readContent: records read-content
  remove: records remove
guarantees: [always-fences, no-automatic-failback]
capabilities: { nft: true, iptables: true, recorder: true }
workload: { prefix: hw, perSecond: 2, cleanUp: remove }
# Writes also stall if only the standby is lost, until it has been fenced. The limits allow for emulation.
limits: { outage: 2min, writeStall: 2min, convergence: 5min }
faults:
  switchover:
    do: crm_resource --resource drbd-clone --move --promoted --node "$HAYWIRE_CANDIDATE"
    undo: crm_resource --resource drbd-clone --clear
