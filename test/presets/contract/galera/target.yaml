name: contract-galera
extends: galera
compose: docker-compose.yml
workload: { prefix: hw }
