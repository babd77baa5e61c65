name: drbd
system: generic
vm: { required: true, disks: [64MiB], bonds: [cluster] }
nodes:
  - { name: store-1, addresses: { public: 192.0.2.11, cluster: 198.51.100.11 } }
  - { name: store-2, addresses: { public: 192.0.2.12, cluster: 198.51.100.12 } }
fenceDevices: { store-1: 192.0.2.21, store-2: 192.0.2.22 }
endpoints:
  vip: { url: http://192.0.2.10/, expect: Served from DRBD }
onNodes:
  # /proc/drbd has a line such as `0: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate`, with this node first.
  # These commands avoid starting programs, each of which takes a tenth of a second under emulation.
  isPrimary: | # DRBD's role or the VIP: a standby that has taken the VIP is a split brain too
    while read -r _ _ roles _; do case $roles in ro:Primary/*) exit 0; esac; done < /proc/drbd
    while read -r _ address; do [ "$address" != 192.0.2.10 ] || exit 0; done < /proc/net/fib_trie; exit 1
  healthCheck: | # both disks are current, and DRBD's fence handler no longer bars a node from promotion
    while read -r _ link _ disks _; do
      [ "$link $disks" != 'cs:Connected ds:UpToDate/UpToDate' ] || { ! grep -q drbd-fence /var/lib/pacemaker/cib/cib.xml; exit; }
    done < /proc/drbd; exit 1
  replicatesFrom: |
    case $HAYWIRE_NODE in store-1) peer=store-2 ;; *) peer=store-1 ;; esac
    [ ! -e /proc/drbd ] || while read -r _ link roles _; do
      case "$link $roles" in 'cs:Connected ro:Secondary/Primary' | 'cs:SyncTarget ro:Secondary/Primary') echo $peer; esac
    done < /proc/drbd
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
databaseDisk: { path: /srv/data }
guarantees: [always-fences, no-automatic-failback]
capabilities: { nft: true, iptables: true, recorder: true, kernel: true }
# A write takes several disk requests in a row, so on a slow disk the pair cannot sustain more.
workload: { prefix: hw, perSecond: 1, cleanUp: remove }
# The outage has no limit, because it depends on whether the machines are emulated.
limits:
  writeStall: 4min # writes also stall if only the standby is lost, until it has been fenced
  failureDetection: 1min # scenarios keep a fault for longer than this
faults:
  switchover:
    do: crm_resource --resource drbd-clone --move --promoted --node "$HAYWIRE_CANDIDATE"
    undo: crm_resource --resource drbd-clone --clear
