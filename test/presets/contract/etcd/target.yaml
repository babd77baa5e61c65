name: contract-etcd
extends: etcd
compose: docker-compose.yml
workload: { prefix: hw }
