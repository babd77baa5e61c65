# In the shape of https://github.com/patroni/patroni/blob/master/docker-compose.yml
x-etcd: &etcd
  image: '${CONTRACT_IMAGE:-haywire/contract-patroni:newest}'
  environment:
    ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
    ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
    ETCD_INITIAL_CLUSTER: etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380

x-variables: &variables
  PATRONI_SCOPE: demo
  PATRONI_ETCD3_HOSTS: etcd1:2379,etcd2:2379,etcd3:2379
  PATRONI_RESTAPI_USERNAME: admin
  PATRONI_RESTAPI_PASSWORD: admin
  PATRONI_SUPERUSER_USERNAME: postgres
  PATRONI_SUPERUSER_PASSWORD: postgres
  PATRONI_REPLICATION_USERNAME: replicator
  PATRONI_REPLICATION_PASSWORD: replicate

services:
  etcd1: { <<: *etcd, hostname: etcd1, command: 'etcd --name etcd1 --initial-advertise-peer-urls http://etcd1:2380' }
  etcd2: { <<: *etcd, hostname: etcd2, command: 'etcd --name etcd2 --initial-advertise-peer-urls http://etcd2:2380' }
  etcd3: { <<: *etcd, hostname: etcd3, command: 'etcd --name etcd3 --initial-advertise-peer-urls http://etcd3:2380' }
  haproxy:
    image: '${CONTRACT_IMAGE:-haywire/contract-patroni:newest}'
    command: haproxy
    expose: [5000, 5001]
    environment: { <<: *variables, ETCDCTL_ENDPOINTS: 'http://etcd1:2379,http://etcd2:2379,http://etcd3:2379' }
  patroni1:
    image: '${CONTRACT_IMAGE:-haywire/contract-patroni:newest}'
    hostname: patroni1
    environment: { <<: *variables, PATRONI_NAME: patroni1 }
  patroni2:
    image: '${CONTRACT_IMAGE:-haywire/contract-patroni:newest}'
    hostname: patroni2
    environment: { <<: *variables, PATRONI_NAME: patroni2 }
  patroni3:
    image: '${CONTRACT_IMAGE:-haywire/contract-patroni:newest}'
    hostname: patroni3
    environment: { <<: *variables, PATRONI_NAME: patroni3 }
