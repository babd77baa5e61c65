name: hana
system: generic
nodes:
  - { name: hana-1, addresses: { public: 192.0.2.11, replication: 198.51.100.11 }, ssh: root@192.0.2.11 }
  - { name: hana-2, addresses: { public: 192.0.2.12, replication: 198.51.100.12 }, ssh: root@192.0.2.12 }
endpoints: { sql: 'tcp://192.0.2.10:31015' }
onNodes:
  isPrimary: ip -o addr show | grep -qw 192.0.2.10
  healthCheck: SAPHanaSR-showAttr | grep -qw SOK
  stop: { command: su - ha1adm -c 'HDB stop', timeout: 10min }
  start: { command: /usr/local/sbin/register-and-refresh, timeout: 10min }
capabilities: { iptables: true, kernel: true }
power: { driver: commands, status: ./vm status, on: ./vm on, off: ./vm off }
limits: { outage: 10min, convergence: 30min }
