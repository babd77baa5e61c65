name: nats
system: generic
nodes:
  - { name: nats-1, addresses: { public: 192.0.2.11 } }
  - { name: nats-2, addresses: { public: 192.0.2.12 } }
  - { name: nats-3, addresses: { public: 192.0.2.13 } }
endpoints:
  nats: { url: 'tcp://NODE:4222', expect: '"jetstream":true' }
onNodes:
  isPrimary: leader=$(stream leader) && test "$leader" = "$HAYWIRE_NODE"
  healthCheck: stream healthy
  stop: systemctl stop nats-server
  start: systemctl start nats-server
  services: [nats-server]
  logs: { units: [nats-server.service], failOn: 'panic:' }
faults:
  switchover: stream hand-over "$HAYWIRE_CANDIDATE"
dataDirectories: [/var/lib/nats]
guarantees: [no-primary-without-quorum, no-record-stored-twice, records-keep-their-order]
capabilities: { nft: true, recorder: true }
workload: { module: ./client.mjs, prefix: hw, perSecond: 5, connections: 12, cleanUp: remove }
# An election takes 4 to 9 s. A leader checks every 10 s whether it has been without quorum for 10 s.
limits: { outage: 25s, writeStall: 30s, demotion: 22s, leaderOverlap: 20s, convergence: 60s }
