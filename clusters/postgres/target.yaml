name: postgres
extends: postgres
nodes:
  - { name: db, addresses: { public: 192.0.2.11 } }
onNodes:
  logs: { files: [/var/log/postgresql/postgresql-15-main.log] }
dataDirectories: [/var/lib/postgresql]
capabilities: { recorder: true }
workload: { prefix: hw, perSecond: 5 }
