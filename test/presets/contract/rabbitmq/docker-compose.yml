# Three nodes on default settings, as in https://www.rabbitmq.com/docs/cluster-formation#peer-discovery-classic-config
x-node: &node
  image: haywire/contract-rabbitmq
  environment: { RABBITMQ_ERLANG_COOKIE: contract }
  # Docker passes the name of a stopped node on to the host's DNS server. This fails at once, even on an offline host.
  dns: 127.0.0.1
  volumes: ['./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf:ro']

services:
  rabbit-1: { <<: *node, hostname: rabbit-1 }
  rabbit-2: { <<: *node, hostname: rabbit-2 }
  rabbit-3: { <<: *node, hostname: rabbit-3 }
