name: compose-patroni
extends: patroni
compose: docker-compose.yml
endpoints: { sql: 'tcp://haproxy:5000' }
workload: { prefix: hw }
