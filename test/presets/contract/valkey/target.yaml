name: contract-valkey
extends: valkey
compose: docker-compose.yml
workload: { prefix: hw }
