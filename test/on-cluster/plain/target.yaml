name: plain
system: described
nodes:
  - { name: node-1, addresses: { public: 192.0.2.11, heartbeat: 198.51.100.11 } }
  - { name: node-2, addresses: { public: 192.0.2.12, heartbeat: 198.51.100.12 } }
endpoints: { web: http://192.0.2.11/ }
onNodes:
  isPrimary: test "$(hostname)" = node-1
  healthCheck: systemctl is-active web
dataDirectories: [/srv]
capabilities: { nft: true }
