# Two servers that replicate from each other, behind keepalived's virtual address:
# https://mariadb.com/kb/en/setting-up-replication/ and https://mariadb.com/kb/en/replication-overview/#ring-replication
x-node: &node
  image: '${CONTRACT_IMAGE:-haywire/contract-mariadb:newest}'
  environment: { MARIADB_ROOT_PASSWORD: example }
  # After a power loss, keepalived would take its old PID file for a running instance.
  tmpfs: [/run]
  entrypoint:
    - sh
    - -ec
    - |
      install -d -o mysql -g mysql /run/mysqld
      keepalived --dont-fork --log-console &
      exec docker-entrypoint.sh "$$0" "$$@"
  cap_add: [NET_ADMIN, NET_RAW]
  volumes: ['./keepalived.conf:/etc/keepalived/keepalived.conf:ro']

services:
  mariadb-1:
    <<: *node
    hostname: mariadb-1
    command: mariadbd --log-bin --log-basename=mariadb --server-id=1 --gtid-domain-id=1
  mariadb-2:
    <<: *node
    hostname: mariadb-2
    command: mariadbd --log-bin --log-basename=mariadb --server-id=2 --gtid-domain-id=2
  setup:
    image: '${CONTRACT_IMAGE:-haywire/contract-mariadb:newest}'
    depends_on: [mariadb-1, mariadb-2]
    environment: { MYSQL_PWD: example }
    entrypoint:
      - sh
      - -ec
      - |
        for node in 1 2; do until mariadb -h mariadb-$$node -e 'do 0'; do sleep 1; done; done
        for node in 1 2; do
          mariadb -h mariadb-$$node -e "change master to master_host = 'mariadb-$$((3 - node))',
            master_user = 'root', master_password = 'example', master_use_gtid = slave_pos; start slave"
        done

networks:
  default:
    ipam: { config: [{ subnet: 10.94.2.0/24 }] }
