name: rac
system: generic
activeActive: true
nodes: [{ name: rac-1, ssh: root@192.0.2.11 }, { name: rac-2, ssh: root@192.0.2.12 }]
devices: [{ name: san, ssh: root@192.0.2.20 }]
endpoints: { scan: { command: ./select-one.sh } }
onNodes: { healthCheck: crsctl check cluster }
capabilities: { kernel: true }
power: { driver: commands, status: ./bms status, on: ./bms on, off: ./bms off }
limits: { outage: 2min }
