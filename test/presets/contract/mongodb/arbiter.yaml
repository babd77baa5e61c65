name: contract-mongodb
extends: mongodb
compose: arbiter.compose.yml
workload: { prefix: hw }
