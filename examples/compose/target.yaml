name: compose-etcd
system: generic
compose: docker-compose.yml
nodes: [{ service: etcd-1 }, { service: etcd-2 }, { service: etcd-3 }]
endpoints: { health: 'http://NODE:2379/health' }
onNodes:
  isPrimary: curl -sf -d '{}' localhost:2379/v3/maintenance/status | grep -Eq '"member_id":("[0-9]+").*"leader":\1'
  healthCheck: curl -sf localhost:2379/health
  services: [etcd]
  logs: { failOn: 'panic|corrupt' }
dataDirectories: [/data]
workload: { module: client.mjs, prefix: hw, perSecond: 5, cleanUp: remove }
guarantees: [no-primary-without-quorum, no-automatic-failback]
limits: { outage: 10s, convergence: 60s, leaderOverlap: 2s }
