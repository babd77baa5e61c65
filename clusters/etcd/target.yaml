name: etcd
extends: etcd
nodes:
  - { name: etcd-1, site: east, addresses: { public: 192.0.2.11 } }
  - { name: etcd-2, site: west, addresses: { public: 192.0.2.12 } }
  - { name: etcd-3, site: west, addresses: { public: 192.0.2.13 } }
# Without TLS, a URL does the work of the preset's two endpoints, and is probed more often.
endpoints: { health: 'http://NODE:2379/health', client: null }
onNodes:
  stop: systemctl stop etcd
  start: systemctl start etcd
  wipe: etcd-wipe
  isEmpty: test ! -e /var/lib/etcd/default/member
dataDirectories: [/var/lib/etcd]
capabilities: { nft: true, recorder: true }
workload: { prefix: hw }
limits: { outage: 10s, convergence: 60s }
