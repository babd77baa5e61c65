# Three nodes on default settings, as in https://www.rabbitmq.com/docs/cluster-formation#peer-discovery-classic-config
x-node: &node
  image: haywire/contract-rabbitmq
  environment: { RABBITMQ_ERLANG_COOKIE: contract }
  # On a host without DNS, looking up a stopped container takes 10 s, and Erlang lets no tool in meanwhile.
  extra_hosts: ['rabbit-1:10.94.7.11', 'rabbit-2:10.94.7.12', 'rabbit-3:10.94.7.13']
  volumes: ['./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf:ro']

services:
  rabbit-1: { <<: *node, hostname: rabbit-1, networks: { default: { ipv4_address: 10.94.7.11 } } }
  rabbit-2: { <<: *node, hostname: rabbit-2, networks: { default: { ipv4_address: 10.94.7.12 } } }
  rabbit-3: { <<: *node, hostname: rabbit-3, networks: { default: { ipv4_address: 10.94.7.13 } } }

networks:
  default:
    ipam: { config: [{ subnet: 10.94.7.0/24 }] }
