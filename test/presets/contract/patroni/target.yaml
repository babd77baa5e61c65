name: contract-patroni
extends: patroni
compose: docker-compose.yml
workload: { prefix: hw }
