name: hana-scale-out
system: generic
nodes:
  - { name: master-a, site: a, ssh: root@192.0.2.11 }
  - { name: worker-a, site: a, ssh: root@192.0.2.12 }
  - { name: master-b, site: b, ssh: root@192.0.2.13 }
  - { name: worker-b, site: b, ssh: root@192.0.2.14 }
  - { name: majority-maker, site: c, role: witness, ssh: root@192.0.2.15 }
endpoints: { sql: 'tcp://192.0.2.10:31015' }
onNodes:
  isPrimary: ip -o addr show | grep -qw 192.0.2.10
  healthCheck: SAPHanaSR-showAttr | grep -qw SOK
capabilities: { kernel: true }
power: { driver: commands, status: ./vm status, on: ./vm on, off: ./vm off }
limits: { outage: 2min }
