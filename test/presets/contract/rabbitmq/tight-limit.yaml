name: contract-rabbitmq
extends: rabbitmq
compose: docker-compose.yml
workload: { prefix: hw }
limits: { outage: 1s }
