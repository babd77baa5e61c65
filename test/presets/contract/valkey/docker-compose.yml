# "Basic setup with three boxes" of https://valkey.io/topics/sentinel/, with a container for each process, a password,
# and the min-replicas-to-write that it recommends.
x-replica: &replica
  image: '${CONTRACT_IMAGE:-haywire/contract-valkey:newest}'
  command: >
    valkey-server --requirepass example --primaryauth example --min-replicas-to-write 1 --replicaof 10.213.22.11 6379
services:
  valkey-primary:
    image: '${CONTRACT_IMAGE:-haywire/contract-valkey:newest}'
    command: valkey-server --requirepass example --primaryauth example --min-replicas-to-write 1
    networks: { default: { ipv4_address: 10.213.22.11 } }
  valkey-replica-1: { <<: *replica, networks: { default: { ipv4_address: 10.213.22.12 } } }
  valkey-replica-2: { <<: *replica, networks: { default: { ipv4_address: 10.213.22.13 } } }
  sentinel-1: &sentinel
    image: '${CONTRACT_IMAGE:-haywire/contract-valkey:newest}'
    depends_on: [valkey-primary, valkey-replica-1, valkey-replica-2]
    command:
      - sh
      - -c
      - |
        printf 'sentinel %s\n' 'monitor myprimary 10.213.22.11 6379 2' 'auth-pass myprimary example' \
          'down-after-milliseconds myprimary 5000' 'failover-timeout myprimary 60000' > sentinel.conf
        exec valkey-server sentinel.conf --sentinel
  sentinel-2: *sentinel
  sentinel-3: *sentinel
networks:
  default: { ipam: { config: [{ subnet: 10.213.22.0/24 }] } }
