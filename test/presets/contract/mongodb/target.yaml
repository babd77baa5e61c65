name: contract-mongodb
extends: mongodb
compose: docker-compose.yml
workload: { prefix: hw }
