# The lab makes the networks that are listed here. The contract tests then omit `heartbeat`: see ../hardened-target.ts.
name: hardened
system: described
nodes:
  - { name: node-1, addresses: { public: 192.0.2.11, heartbeat: 198.51.100.11 } }
  - { name: node-2, addresses: { public: 192.0.2.12, heartbeat: 198.51.100.12 } }
endpoints: { web: http://192.0.2.11/ }
onNodes:
  isPrimary: test "$(hostname)" = node-1
  healthCheck: systemctl is-active hardened && iptables -w -S IN_public_allow
dataDirectories: [/var]
capabilities: { iptables: true }
