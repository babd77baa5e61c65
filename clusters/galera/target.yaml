name: galera
system: generic
activeActive: true
# After it has lost quorum, Galera waits for every member of its last primary component.
quorumReturnsWith: all-members
nodes:
  - { name: db-1, addresses: { public: 192.0.2.11 } }
  - { name: db-2, addresses: { public: 192.0.2.12 } }
  - { name: arbiter, addresses: { public: 192.0.2.13 }, role: witness }
endpoints:
  # A node without quorum still accepts connections, so run a query.
  sql: { command: mariadb -h $HAYWIRE_ADDRESS -u demo --connect-timeout=3 -e 'select * from alive' demo }
onNodes:
  isPrimary: mariadb -Ne "show status like 'wsrep_ready'" | grep -qw ON
  healthCheck: | # this node is in sync, and the cluster has all three members
    mariadb -Ne "show status like 'wsrep_local_state_comment'; show status like 'wsrep_cluster_size'" |
      grep -Pzq '\tSynced\n.*\t3\n'
  stop: systemctl stop mariadb
  start: systemctl start mariadb
  services: [mariadb]
  logs: { units: [mariadb.service, garb.service], failOn: got signal (6|11)|Inconsistency detected }
  readContent: mariadb -NBr -e "select name, content from haywire where name like '$HAYWIRE_PREFIX%'" demo
onWitnesses:
  healthCheck: systemctl -q is-active garb
clientCommands:
  setup: |
    sql 'create table if not exists haywire (number serial, name text, content text) charset utf8mb4;
      create table if not exists registers (name varchar(200) primary key, value text)'
  write: |
    hex=$(printf %s "$HAYWIRE_CONTENT" | basenc --base16 -w0)
    sql "insert into haywire (name, content) values ('$HAYWIRE_NAME', x'$hex')"
  refused: ERROR (2002|1047)
  read: sql "select name from haywire where name like '$HAYWIRE_PREFIX%'"
  readContent: sql "select name, content from haywire where name like '$HAYWIRE_PREFIX%'"
  set: sql "replace into registers values ('$HAYWIRE_NAME', '$HAYWIRE_VALUE')"
  get: |
    mariadb -h $HAYWIRE_ADDRESS -u demo --connect-timeout=2 -NB demo \
      -e "select value from registers where name = '$HAYWIRE_NAME'"
  remove: |
    sql "delete from haywire where name like '$HAYWIRE_PREFIX%';
      delete from registers where name like '$HAYWIRE_PREFIX%'"
guarantees: [no-primary-without-quorum, no-record-stored-twice, no-stale-reads, reads-are-durable]
capabilities: { nft: true, recorder: true }
workload: { prefix: hw, perSecond: 2, cleanUp: remove }
limits:
  # Galera gives up a silent node after 15 s at most (evs.inactive_timeout).
  demotion: 15s
  recoveryWatch: 15s
  # The others then have 7.5 s to agree on the new membership (evs.install_timeout).
  outage: 23s
  # Queries also wait for that agreement when a node returns.
  recoveryGap: 7500ms
  convergence: 2min
