name: compose-etcd
extends: etcd
compose: docker-compose.yml
nodes: [{ service: etcd-1 }, { service: etcd-2 }, { service: etcd-3 }]
dataDirectories: [/data]
workload: { prefix: hw }
limits: { outage: 10s, convergence: 60s }
