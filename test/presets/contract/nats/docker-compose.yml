# Three servers with JetStream on default settings, as in https://docs.nats.io/running-a-nats-service/nats_docker
services:
  nats-1:
    image: '${CONTRACT_IMAGE:-haywire/contract-nats:newest}'
    command: >-
      --name nats-1 --jetstream --http_port 8222 --cluster_name NATS --cluster nats://0.0.0.0:6222
      --routes nats://nats-1:6222,nats://nats-2:6222,nats://nats-3:6222
  nats-2:
    image: '${CONTRACT_IMAGE:-haywire/contract-nats:newest}'
    command: >-
      --name nats-2 --jetstream --http_port 8222 --cluster_name NATS --cluster nats://0.0.0.0:6222
      --routes nats://nats-1:6222,nats://nats-2:6222,nats://nats-3:6222
  nats-3:
    image: '${CONTRACT_IMAGE:-haywire/contract-nats:newest}'
    command: >-
      --name nats-3 --jetstream --http_port 8222 --cluster_name NATS --cluster nats://0.0.0.0:6222
      --routes nats://nats-1:6222,nats://nats-2:6222,nats://nats-3:6222
