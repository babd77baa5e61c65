# A static cluster on default settings, as in https://etcd.io/docs/v3.4/op-guide/container/#docker
services:
  etcd-1:
    image: '${CONTRACT_IMAGE:-haywire/contract-etcd:newest}'
    command: >-
      /usr/local/bin/etcd --data-dir=/etcd-data --name etcd-1
      --initial-advertise-peer-urls http://etcd-1:2380 --listen-peer-urls http://0.0.0.0:2380
      --advertise-client-urls http://etcd-1:2379 --listen-client-urls http://0.0.0.0:2379
      --initial-cluster etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380
      --initial-cluster-state new --initial-cluster-token my-etcd-token
  etcd-2:
    image: '${CONTRACT_IMAGE:-haywire/contract-etcd:newest}'
    command: >-
      /usr/local/bin/etcd --data-dir=/etcd-data --name etcd-2
      --initial-advertise-peer-urls http://etcd-2:2380 --listen-peer-urls http://0.0.0.0:2380
      --advertise-client-urls http://etcd-2:2379 --listen-client-urls http://0.0.0.0:2379
      --initial-cluster etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380
      --initial-cluster-state new --initial-cluster-token my-etcd-token
  etcd-3:
    image: '${CONTRACT_IMAGE:-haywire/contract-etcd:newest}'
    command: >-
      /usr/local/bin/etcd --data-dir=/etcd-data --name etcd-3
      --initial-advertise-peer-urls http://etcd-3:2380 --listen-peer-urls http://0.0.0.0:2380
      --advertise-client-urls http://etcd-3:2379 --listen-client-urls http://0.0.0.0:2379
      --initial-cluster etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380
      --initial-cluster-state new --initial-cluster-token my-etcd-token
