plan: Pacemaker, after its Cluster Test Suite
faults:
  standby-mode: { do: pcs node standby, prove: crm_standby -G | grep -qw on, undo: pcs node unstandby }
  maintenance:
    do: pcs property set maintenance-mode=true
    prove: crm_attribute -n maintenance-mode -Gq | grep -qx true
    undo: pcs property set maintenance-mode=false
    effect: none
  detach: { do: pcs cluster stop --force, prove: '! pidof pacemakerd', undo: pcs cluster start }
  fence:
    do: { command: stonith_admin --reboot $HAYWIRE_NODE, on: peer }
    prove: { command: '! crm_node -p | grep -qw $HAYWIRE_NODE', on: peer }
    effect: down
    mayEndByItself: true
cases:
  - { id: SplitBrain, title: The cluster is split, steps: [{ fault: partition, on: n2 }] }
  - { id: Standby, title: A node gives up its resources, steps: [{ fault: standby-mode, on: primary, service: moves }] }
  - id: OnebyOne
    title: The nodes stop and start in turn
    steps:
      - { fault: stop, on: n1 }
      - { fault: stop, on: n2 }
      - { fault: stop, on: n3 }
      - { heal: n3 }
      - { heal: n2 }
      - { heal: n1 }
  - { id: Simul, title: All nodes stop and start together, steps: [{ fault: stop, on: all }, { heal: all }] }
  - id: PartialStart
    title: A node is stopped while it starts
    steps:
      - { fault: stop, on: standby, as: late }
      - { do: systemctl start --no-block pacemaker, on: late }
      - { check: { command: pidof pacemaker-controld }, on: late, within: 30s }
      - { do: pcs cluster stop --force, on: late }
  - id: NearQuorumPoint
    title: Quorum is lost and regained
    steps: [{ fault: stop, on: [n1, n2] }, { heal: n1 }, { wait: served }]
  - id: MaintenanceMode
    title: A failed resource is left alone during maintenance
    steps:
      - { fault: maintenance, on: primary }
      - { fault: kill-process, on: primary, with: { process: dummyd }, service: stays }
      - { check: { command: '! pidof dummyd' }, on: primary, for: 30s }
      - { heal: maintenance }
      - { check: { command: pidof dummyd }, on: primary, within: 60s, since: step }
  - id: ResourceRecover
    title: A failed resource is restarted
    steps: [{ fault: kill-process, on: primary, with: { process: nginx }, selfHealing: true }]
  - id: Reattach
    title: Unmanaged resources survive a restart of the cluster
    steps:
      - { remember: pids, from: pidof nginx }
      - { fault: maintenance, on: primary }
      - { fault: detach, on: all, service: stays }
      - { heal: all }
      - { compare: pids }
  - id: ResyncCIB
    title: A node without a configuration gets it from the others
    steps:
      - { fault: stop, on: standby, as: empty }
      - { do: mv /var/lib/pacemaker/cib/cib* /var/tmp/, on: empty }
      - { heal: empty }
      - { check: { command: test -s /var/lib/pacemaker/cib/cib.xml }, on: empty }
  - { id: Stonithd, title: A node is fenced on request, steps: [{ fault: fence, on: n3, selfHealing: true }] }
