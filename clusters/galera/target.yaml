name: galera
system: described
activeActive: true
nodes:
  - { name: db-1, addresses: { public: 192.0.2.11 } }
  - { name: db-2, addresses: { public: 192.0.2.12 } }
  - { name: arbiter, addresses: { public: 192.0.2.13 }, role: witness }
endpoints:
  # A node without quorum still accepts connections, so run a query.
  sql: { command: mariadb -h $HAYWIRE_ADDRESS -u demo --connect-timeout=1 -e 'select * from alive' demo }
onNodes:
  isPrimary: mariadb -Ne "show status like 'wsrep_ready'" | grep -qw ON
  healthCheck: | # this node is in sync, and the cluster has all three members
    mariadb -Ne "show status like 'wsrep_local_state_comment'" | grep -qw Synced &&
      mariadb -Ne "show status like 'wsrep_cluster_size'" | grep -qw 3
  stop: systemctl stop mariadb
  start: systemctl start mariadb
  services: [mariadb]
  logs: { units: [mariadb.service], failOn: got signal (6|11)|Inconsistency detected }
  readContent: mariadb -NBr -e "select name, content from haywire where name like '$HAYWIRE_PREFIX%'" demo
onWitnesses:
  healthCheck: systemctl -q is-active garb
clientCommands:
  setup: sql 'create table if not exists haywire (number serial, name text, content text) charset utf8mb4'
  write: |
    hex=$(printf %s "$HAYWIRE_CONTENT" | od -An -v -tx1 | tr -d ' \n')
    sql "insert into haywire (name, content) values ('$HAYWIRE_NAME', x'$hex')"
  refused: ERROR (2002|1047)
  read: sql "select name from haywire where name like '$HAYWIRE_PREFIX%'"
  readContent: sql "select name, content from haywire where name like '$HAYWIRE_PREFIX%'"
  remove: sql "delete from haywire where name like '$HAYWIRE_PREFIX%'"
guarantees: [minority-holds-nothing, no-record-stored-twice]
capabilities: { nft: true, recorder: true }
workload: { prefix: hw, perSecond: 3, cleanUp: remove }
limits: { convergence: 2min }
