# The tutorial of https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/, with a container for each
# server.
x-server: &server
  image: '${CONTRACT_IMAGE:-haywire/contract-redis-cluster:newest}'
  command: >
    redis-server --port 7000 --cluster-enabled yes --cluster-config-file nodes.conf --cluster-node-timeout 5000
    --appendonly yes
services:
  redis-1: { <<: *server, networks: { default: { ipv4_address: 10.213.31.11 } } }
  redis-2: { <<: *server, networks: { default: { ipv4_address: 10.213.31.12 } } }
  redis-3: { <<: *server, networks: { default: { ipv4_address: 10.213.31.13 } } }
  redis-4: { <<: *server, networks: { default: { ipv4_address: 10.213.31.14 } } }
  redis-5: { <<: *server, networks: { default: { ipv4_address: 10.213.31.15 } } }
  redis-6: { <<: *server, networks: { default: { ipv4_address: 10.213.31.16 } } }
  cluster-init:
    image: '${CONTRACT_IMAGE:-haywire/contract-redis-cluster:newest}'
    depends_on: [redis-1, redis-2, redis-3, redis-4, redis-5, redis-6]
    restart: on-failure
    command: >
      redis-cli --cluster create 10.213.31.11:7000 10.213.31.12:7000 10.213.31.13:7000 10.213.31.14:7000
      10.213.31.15:7000 10.213.31.16:7000 --cluster-replicas 1 --cluster-yes
networks:
  default: { ipam: { config: [{ subnet: 10.213.31.0/24, ip_range: 10.213.31.128/25 }] } }
