# Three nodes on default settings, as in https://www.rabbitmq.com/docs/cluster-formation#peer-discovery-classic-config
x-node: &node
  image: '${CONTRACT_IMAGE:-haywire/contract-rabbitmq:newest}'
  environment: { RABBITMQ_ERLANG_COOKIE: contract }
  volumes: ['./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf:ro']

services:
  rabbit-1: { <<: *node, hostname: rabbit-1 }
  rabbit-2: { <<: *node, hostname: rabbit-2 }
  rabbit-3: { <<: *node, hostname: rabbit-3 }
