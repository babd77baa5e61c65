name: postgres
system: generic
nodes:
  - { name: db, addresses: { public: 192.0.2.11 } }
endpoints: { sql: 'tcp://192.0.2.11:5432' }
onNodes:
  # PostgreSQL writes its state into this file, which is cheaper to read than a query.
  isPrimary: grep -qs ^ready /var/lib/postgresql/15/main/postmaster.pid && test -S /run/postgresql/.s.PGSQL.5432
  healthCheck: /usr/lib/postgresql/15/bin/pg_isready -q
  logs: { files: [/var/log/postgresql/postgresql-15-main.log], failOn: PANIC|invalid page|could not read block }
dataDirectories: [/var/lib/postgresql]
guarantees: [no-record-stored-twice]
capabilities: { recorder: true }
workload: { module: ./client.mjs, prefix: hw, perSecond: 20, connections: 4, cleanUp: remove }
