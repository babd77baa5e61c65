# https://www.mongodb.com/resources/products/compatibilities/deploying-a-mongodb-cluster-with-docker
x-member: &member
  image: '${CONTRACT_IMAGE:-haywire/contract-mongodb:newest}'
  command: mongod --replSet myReplicaSet --bind_ip_all
  # With the image's own value, MongoDB 8.3 refuses to start on Linux 6.19 or newer (SERVER-121912).
  environment: { GLIBC_TUNABLES: glibc.pthread.rseq=1 }
services:
  mongo1: *member
  mongo2: *member
  mongo3: *member
  init:
    image: '${CONTRACT_IMAGE:-haywire/contract-mongodb:newest}'
    depends_on: [mongo1, mongo2, mongo3]
    restart: on-failure
    command: >
      mongosh --quiet --host mongo1 --eval "rs.initiate({ _id: 'myReplicaSet', members: [
      { _id: 0, host: 'mongo1' }, { _id: 1, host: 'mongo2' }, { _id: 2, host: 'mongo3' }] })"
