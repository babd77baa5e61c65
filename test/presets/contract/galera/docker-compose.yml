# The official image, set up as in https://mariadb.com/kb/en/getting-started-with-mariadb-galera-cluster/
x-node: &node
  image: '${CONTRACT_IMAGE:-haywire/contract-galera:newest}'
  environment: { MARIADB_ROOT_PASSWORD: example }
  volumes: ['./galera.cnf:/etc/mysql/conf.d/galera.cnf:ro']

services:
  # Only its first start may found a cluster.
  galera1:
    <<: *node
    command:
      - sh
      - -c
      - |
        [ -e /var/lib/mysql/grastate.dat ] || founding=--wsrep-new-cluster
        exec docker-entrypoint.sh mariadbd $$founding
  galera2: *node
  galera3: *node
