# Three etcd members, with no fixed addresses and nothing that is there for Haywire's faults or probes.
x-member: &member
  build:
    context: .
    network: host
    # Haywire sets this variable, so that the example also builds without a registry.
    args: { BASE: '${HAYWIRE_BASE_IMAGE:-debian:bookworm-slim}' }
  restart: unless-stopped
  mem_limit: 256m
  environment:
    ETCD_DATA_DIR: /data
    ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
    ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
    ETCD_INITIAL_CLUSTER: etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380
    ETCD_PRE_VOTE: 'true'

services:
  etcd-1:
    <<: *member
    command: --name etcd-1 --initial-advertise-peer-urls http://etcd-1:2380 --advertise-client-urls http://etcd-1:2379
  etcd-2:
    <<: *member
    command: --name etcd-2 --initial-advertise-peer-urls http://etcd-2:2380 --advertise-client-urls http://etcd-2:2379
  etcd-3:
    <<: *member
    command: --name etcd-3 --initial-advertise-peer-urls http://etcd-3:2380 --advertise-client-urls http://etcd-3:2379
