name: etcd
system: generic
nodes:
  - { name: etcd-1, site: east, addresses: { public: 192.0.2.11 } }
  - { name: etcd-2, site: west, addresses: { public: 192.0.2.12 } }
  - { name: etcd-3, site: west, addresses: { public: 192.0.2.13 } }
endpoints: { health: 'http://NODE:2379/health' }
onNodes:
  # True if this member reports itself as the leader.
  isPrimary: curl -sf -d '{}' http://127.0.0.1:2379/v3/maintenance/status | grep -Eq '"member_id":("[0-9]+").*"leader":\1'
  healthCheck: curl -sf http://127.0.0.1:2379/health
  stop: systemctl stop etcd
  start: systemctl start etcd
  services: [etcd]
  logs: { units: [etcd.service], failOn: 'panic:|found data inconsistency' }
  readContent: |
    lines=$(etcdctl get --consistency=s --prefix "$HAYWIRE_PREFIX") && printf '%s' "$lines" | paste -d' ' - -
  wipe: etcd-wipe
  isEmpty: test ! -e /var/lib/etcd/default/member
faults:
  switchover: etcdctl move-leader "$(etcdctl member list | awk -F', ' -v name="$HAYWIRE_CANDIDATE" '$3 == name { print $1 }')"
dataDirectories: [/var/lib/etcd]
guarantees: [no-primary-without-quorum, no-automatic-failback, no-stale-reads, reads-are-durable, linearizable]
capabilities: { nft: true, recorder: true }
workload: { module: ./client.mjs, prefix: hw, perSecond: 9, connections: 12, cleanUp: remove }
# leaderOverlap: a leader notices that it has lost quorum within two election timeouts of 1 s each.
limits: { outage: 10s, convergence: 60s, leaderOverlap: 2s }
