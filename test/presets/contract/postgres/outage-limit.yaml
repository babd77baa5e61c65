name: contract-postgres
extends: postgres
compose: docker-compose.yml
workload: { prefix: hw }
limits: { outage: 5s }
