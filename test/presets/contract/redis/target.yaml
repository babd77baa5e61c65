name: contract-redis
extends: redis
compose: docker-compose.yml
workload: { prefix: hw }
