name: contract-mongodb
extends: mongodb
compose: docker-compose.yml
workload: { prefix: hw }
onNodes: { env: { MONGODB_OPTIONS: w=1 } }
