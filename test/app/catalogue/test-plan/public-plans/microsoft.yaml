plan: SAP HANA on Azure, after Microsoft
faults:
  block-nfs:
    do: iptables -I OUTPUT -d 192.0.2.50 -j DROP
    prove: iptables -C OUTPUT -d 192.0.2.50 -j DROP
    undo: iptables -D OUTPUT -d 192.0.2.50 -j DROP || true
    mayEndByItself: true
cases:
  - id: built-in
    title: The index server is killed
    steps: [{ fault: kill-process, on: primary, with: { process: hdbindexserver }, service: moves, selfHealing: true }]
  - { id: own-fault, title: Blocked NFS causes a failover, steps: [{ fault: block-nfs, on: primary, service: moves }] }
  - id: audit
    title: The settings are as recommended
    steps:
      - { check: { command: corosync-cmapctl -g totem.token, expect: 30000 } }
      - { check: { clientCommand: az network lb rule list -g sap --lb-name hana, expect: '"enableFloatingIP": true' } }
  - { id: secondary, title: The secondary is cut off, steps: [{ fault: isolate, on: standby }] }
