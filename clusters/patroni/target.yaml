name: patroni
system: generic
nodes:
  - { name: pg-1, addresses: { public: 192.0.2.11 } }
  - { name: pg-2, addresses: { public: 192.0.2.12 } }
  - { name: pg-3, addresses: { public: 192.0.2.13 } }
endpoints: { sql: 'tcp://NODE:5432' }
onNodes:
  # Ask PostgreSQL itself, because Patroni may hang while the database keeps running.
  isPrimary: psql -h /run/postgresql -U postgres -Atqc 'select pg_is_in_recovery()' | grep -q f
  healthCheck: | # all three nodes are running, on the same timeline
    said=$(curl -s http://$HAYWIRE_ADDRESS:8008/cluster)
    test $(echo "$said" | grep -oE '"state":.?"(running|streaming)"' | wc -l) = 3 &&
      test $(echo "$said" | grep -oE '"timeline":.?[0-9]+' | sort -u | wc -l) = 1
  replicatesFrom: psql -h /run/postgresql -U postgres -Atqc "select sender_host from pg_stat_wal_receiver where status = 'streaming'"
  stop: systemctl stop patroni
  start: systemctl start etcd patroni
  services: [/usr/bin/patroni, postgres, etcd]
  logs: { units: [patroni.service], failOn: PANIC|invalid page|could not read block }
  readContent: list-records -h /run/postgresql -U postgres
clientCommands:
  setup: |
    psql service=demo -qc 'create table if not exists haywire (number bigserial, name text, content text);
      create table if not exists registers (name text primary key, value text)'
  write: | # psql quotes its variables for SQL
    echo "insert into haywire (name, content) values (:'name', :'content')" |
      psql service=demo -q -v ON_ERROR_STOP=1 -v name="$HAYWIRE_NAME" -v content="$HAYWIRE_CONTENT"
  refused: 'ERROR:|psql: error: connection to server'
  read: psql service=demo -Atqc "select name from haywire where name like '$HAYWIRE_PREFIX%'"
  readContent: list-records service=demo
  set: set-register "$HAYWIRE_NAME" "$HAYWIRE_VALUE"
  get: psql service=demo -Atqc "select value from registers where name = '$HAYWIRE_NAME'"
  remove: |
    psql service=demo -qc "delete from haywire where name like '$HAYWIRE_PREFIX%';
      delete from registers where name like '$HAYWIRE_PREFIX%'"
inSync:
  settings:
    command: psql -h /run/postgresql -U postgres -Atqc 'show work_mem'
    change:
      do: |
        curl -sSf -X PATCH -d '{"postgresql": {"parameters": {"work_mem": "5MB"}}}' http://$HAYWIRE_ADDRESS:8008/config
      undo: |
        curl -sSf -X PATCH -d '{"postgresql": {"parameters": {"work_mem": null}}}' http://$HAYWIRE_ADDRESS:8008/config
faults:
  switchover:
    do: /usr/local/sbin/switch-over
    undo: |
      curl -sSf -X PATCH -d '{"synchronous_node_count": null}' http://$HAYWIRE_ADDRESS:8008/config
dataDirectories: [/var/lib/postgresql]
guarantees:
  [
    no-primary-without-quorum,
    no-automatic-failback,
    no-record-stored-twice,
    records-keep-their-order,
    reads-are-durable,
  ]
capabilities: { nft: true, recorder: true }
workload: { prefix: hw, perSecond: 2, cleanUp: remove }
# If the synchronous standby is lost, writes stall until Patroni has chosen another.
limits: { convergence: 2min, writeStall: 90s }
