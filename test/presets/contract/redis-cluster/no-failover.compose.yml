# The same with a password and the default port and timeout. redis-4 becomes the replica of the third shard, and must
# not take over.
x-server: &server
  image: '${CONTRACT_IMAGE:-haywire/contract-redis-cluster:newest}'
  command: redis-server --cluster-enabled yes --appendonly yes --requirepass example --masterauth example
services:
  redis-1: { <<: *server, networks: { default: { ipv4_address: 10.213.31.11 } } }
  redis-2: { <<: *server, networks: { default: { ipv4_address: 10.213.31.12 } } }
  redis-3: { <<: *server, networks: { default: { ipv4_address: 10.213.31.13 } } }
  redis-4:
    <<: *server
    command: >
      redis-server --cluster-enabled yes --appendonly yes --requirepass example --masterauth example
      --cluster-replica-no-failover yes
    networks: { default: { ipv4_address: 10.213.31.14 } }
  redis-5: { <<: *server, networks: { default: { ipv4_address: 10.213.31.15 } } }
  redis-6: { <<: *server, networks: { default: { ipv4_address: 10.213.31.16 } } }
  cluster-init:
    image: '${CONTRACT_IMAGE:-haywire/contract-redis-cluster:newest}'
    depends_on: [redis-1, redis-2, redis-3, redis-4, redis-5, redis-6]
    restart: on-failure
    environment: { REDISCLI_AUTH: example }
    command: >
      redis-cli --cluster create 10.213.31.11:6379 10.213.31.12:6379 10.213.31.13:6379 10.213.31.14:6379
      10.213.31.15:6379 10.213.31.16:6379 --cluster-replicas 1 --cluster-yes
networks:
  default: { ipam: { config: [{ subnet: 10.213.31.0/24, ip_range: 10.213.31.128/25 }] } }
