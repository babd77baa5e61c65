name: patroni
system: generic
nodes: [{ name: n1, ssh: root@192.0.2.11 }, { name: n2, ssh: root@192.0.2.12 }, { name: n3, ssh: root@192.0.2.13 }]
endpoints: { sql: 'tcp://192.0.2.10:5000' }
onNodes:
  isPrimary: curl -sf localhost:8008/primary
  healthCheck: curl -sf localhost:8008/health
  stop: systemctl stop patroni
  start: systemctl start patroni
faults: { switchover: 'patronictl switchover --force --candidate "$HAYWIRE_CANDIDATE"' }
limits: { outage: 2min }
