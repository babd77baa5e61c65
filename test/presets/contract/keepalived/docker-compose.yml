# A master and a backup on default settings, as in https://keepalived.readthedocs.io/en/latest/case_study_failover.html
x-node: &node
  image: '${CONTRACT_IMAGE:-haywire/contract-keepalived:newest}'
  # After a power loss, keepalived would take its old PID file for a running instance.
  tmpfs: [/run]
  command: sh -c 'nginx && exec keepalived --dont-fork --log-console'
  cap_add: [NET_ADMIN, NET_RAW]
  volumes: ['./keepalived.conf:/etc/keepalived/keepalived.conf:ro']

services:
  keepalived-1: { <<: *node, hostname: keepalived-1 }
  keepalived-2: { <<: *node, hostname: keepalived-2 }

networks:
  default:
    ipam: { config: [{ subnet: 10.94.1.0/24 }] }
