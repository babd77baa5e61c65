name: contract-keepalived
extends: keepalived
compose: docker-compose.yml
endpoints: { web: 'http://10.94.1.200/' }
onNodes: { env: { VIP: 10.94.1.200 } }
