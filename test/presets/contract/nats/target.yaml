name: contract-nats
extends: nats
compose: docker-compose.yml
workload: { prefix: hw }
