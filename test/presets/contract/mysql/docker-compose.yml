# The official image with the mandatory options of Group Replication:
# https://dev.mysql.com/doc/refman/8.4/en/group-replication-configuring-instances.html
x-member: &member
  image: '${CONTRACT_IMAGE:-haywire/contract-mysql:newest}'
  # Loading the time zones would give each member transactions that the group lacks.
  environment: { MYSQL_ROOT_PASSWORD: example, MYSQL_INITDB_SKIP_TZINFO: '1' }

services:
  mysql-1: { <<: *member, hostname: mysql-1, command: --server-id=1 --gtid-mode=ON --enforce-gtid-consistency=ON }
  mysql-2: { <<: *member, hostname: mysql-2, command: --server-id=2 --gtid-mode=ON --enforce-gtid-consistency=ON }
  mysql-3: { <<: *member, hostname: mysql-3, command: --server-id=3 --gtid-mode=ON --enforce-gtid-consistency=ON }
  setup:
    image: '${CONTRACT_IMAGE:-haywire/contract-mysql:newest}'
    environment: { MYSQL_PWD: example }
    volumes: ['./form-group.sh:/form-group.sh:ro']
    command: [/form-group.sh]
