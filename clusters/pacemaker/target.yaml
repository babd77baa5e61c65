name: pacemaker
extends: [pacemaker, postgres]
nodes:
  - { name: db-1, addresses: { public: 192.0.2.11 } }
  - { name: db-2, addresses: { public: 192.0.2.12 } }
  - { name: db-3, addresses: { public: 192.0.2.13 } }
fenceDevices: { db-1: 192.0.2.21, db-2: 192.0.2.22, db-3: 192.0.2.23 }
endpoints: { vip: http://192.0.2.10/ping, sql: 'tcp://192.0.2.10:5432', query: null }
onNodes:
  env: { RESOURCE: db-clone }
  # PostgreSQL runs, and not as a standby. This starts no process, and does not rely on what Pacemaker believes.
  isPrimary: |
    read -r pid < /run/postgresql/15-main.pid && test -d /proc/$pid &&
      test ! -e /var/lib/postgresql/15/main/standby.signal
  healthCheck: | # Pacemaker could promote any of the three nodes, and both standbys are streaming
    eval "$PACEMAKER_FUNCTIONS"; require_health
    echo "$status" | grep -c 'name="master-db" value="[1-9]' | grep -qx 3 &&
      psql service=demo -Atc "select count(*) from pg_stat_replication where sync_state = 'quorum'" | grep -qx 2
  services: [postgres, pacemaker, corosync]
  wipe: find /var/lib/postgresql/15/main -mindepth 1 -delete
  isEmpty: test ! -e /var/lib/postgresql/15/main/PG_VERSION
clientCommands: { env: { PGSERVICE: demo }, set: null, get: null }
inSync:
  licence: { command: cat /etc/demo/licence }
  licence-page:
    page: http://NODE/adminer?pgsql=127.0.0.1&username=admin&db=postgres&ns=public&select=licence
    loginSteps: &adminer-login [{ fill: Password, with: 'file:page-password', enter: true }]
    only: '(Licensee|Edition|Nodes|Key):'
  configuration:
    command: cibadmin --query --scope resources && cibadmin --query --scope constraints
    ignore: haywire-switchover # a switchover adds it; the check no-move-left sees that it is removed
checks:
  crm-mon:
    command: &status crm_mon --output-as=xml
    xpath: //resource[@role="Promoted"]/node/@name
    equals: $HAYWIRE_PRIMARY
  quorum: { command: *status, xpath: //current_dc/@with_quorum, equals: true, when: [before, during, after] }
  quorum-loss: { command: *status, xpath: //current_dc/@with_quorum, equals: false, when: no-quorum }
  # The page shows `Promoted: [ db-1 ]`, but `Promoted db-1 (unmanaged)` in maintenance mode.
  status-page:
    page: http://192.0.2.10/
    login: &status-login { user: admin, password: 'file:page-password' }
    only: Promoted
    extract: (db-\d+)
    equals: $HAYWIRE_PRIMARY
  quorum-page:
    page: http://192.0.2.10/
    field: Current DC
    extract: partition (.+)
    equals: with quorum
    when: [before, during, after]
  quorum-loss-page:
    page: http://NODE/
    login: *status-login
    field: Current DC
    extract: partition (.+)
    equals: WITHOUT quorum
    when: no-quorum
  vip-on-primary: { command: ip -json address, json: '$..[?@.local=="192.0.2.10"].local', count: 1, on: primary }
  replication-page:
    page: http://NODE/adminer?pgsql=127.0.0.1&username=admin&db=postgres&ns=public&select=upstream
    loginSteps: *adminer-login
    cell: { row: { status: streaming }, column: sender_host }
    equals: $HAYWIRE_PRIMARY
    on: standbys
  no-move-left:
    command: cibadmin --query --scope constraints
    xpath: /constraints/rsc_location[@id="haywire-switchover"]
    count: 0
guarantees:
  [always-fences, no-primary-without-quorum, no-automatic-failback, no-record-stored-twice, records-keep-their-order]
capabilities: { nft: true, recorder: true }
workload: { prefix: hw, perSecond: 3 }
limits: { convergence: 2min }
faults:
  maintenance-mode:
    do: pcs property set maintenance-mode=true
    prove: crm_attribute --name maintenance-mode --query --quiet | grep -qx true
    undo: crm_attribute --name maintenance-mode --delete
    proveUndone: crm_attribute --name maintenance-mode --query --quiet --default false | grep -qx false
