# The tutorial of https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/, with a container for each
# process. Sentinel stalls on the name of a container that is off, so the servers have fixed addresses.
x-sentinel: &sentinel
  image: '${CONTRACT_IMAGE:-haywire/contract-redis:newest}'
  depends_on: [redis-1, redis-2, redis-3]
  command: >
    sh -c 'echo "port 5000" > sentinel.conf &&
    echo "sentinel monitor mymaster 10.213.21.11 6379 2" >> sentinel.conf &&
    echo "sentinel down-after-milliseconds mymaster 5000" >> sentinel.conf &&
    echo "sentinel failover-timeout mymaster 60000" >> sentinel.conf &&
    exec redis-sentinel sentinel.conf'
services:
  redis-1:
    image: '${CONTRACT_IMAGE:-haywire/contract-redis:newest}'
    networks: { default: { ipv4_address: 10.213.21.11 } }
  redis-2:
    image: '${CONTRACT_IMAGE:-haywire/contract-redis:newest}'
    command: redis-server --replicaof 10.213.21.11 6379
    networks: { default: { ipv4_address: 10.213.21.12 } }
  redis-3:
    image: '${CONTRACT_IMAGE:-haywire/contract-redis:newest}'
    command: redis-server --replicaof 10.213.21.11 6379
    networks: { default: { ipv4_address: 10.213.21.13 } }
  sentinel-1: *sentinel
  sentinel-2: *sentinel
  sentinel-3: *sentinel
networks:
  default: { ipam: { config: [{ subnet: 10.213.21.0/24 }] } }
