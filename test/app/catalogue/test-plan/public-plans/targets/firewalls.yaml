name: firewalls
system: generic
nodes:
  - { name: fw-a, ssh: admin@192.0.2.11, console: { prompt: '>' } }
  - { name: fw-b, ssh: admin@192.0.2.12, console: { prompt: '>' } }
endpoints: { through: 'ping://198.51.100.10' }
onNodes:
  isPrimary: { command: show high-availability state, expect: 'Local: active', absent: ['Local: passive', disabled] }
  healthCheck: { command: show high-availability state, expect: 'Peer: up', absent: ['Peer: down', disabled] }
power: { driver: manual }
limits: { outage: 2min }
