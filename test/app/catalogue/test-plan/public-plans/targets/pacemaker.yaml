name: pacemaker
system: generic
nodes: [{ name: n1, ssh: root@192.0.2.11 }, { name: n2, ssh: root@192.0.2.12 }, { name: n3, ssh: root@192.0.2.13 }]
endpoints: { web: 'http://192.0.2.10/' }
onNodes:
  isPrimary: ip -o addr show | grep -qw 192.0.2.10
  healthCheck: crm_node -q | grep -qx 1
  stop: pcs cluster stop --force
  start: pcs cluster start
guarantees: [no-primary-without-quorum]
capabilities: { nft: true }
blastRadius: full-outage
limits: { outage: 2min }
