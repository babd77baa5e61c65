# `npm run demo` runs this plan: npx haywire run examples/plans/demo.yaml --target ssm-twin
plan: Licence server HA acceptance
requirements:
  REQ-1: The VIP stays reachable if a server is stopped or lost
  REQ-2: The database replicates from the active server to the standby
  REQ-3: Licences and their synchronization survive a failover
limits: { recoveryWatch: 5s } # This keeps the demo short. To catch a late failback, leave it out.
x-steps:
  - &gui-shows-takeover
    title: The GUI at the VIP shows the new active server
    check:
      page: /admin/
      steps: &ha-status [{ click: High Availability Status }]
      extract: Active Server\s+public address \((\S+)\)
      equals: $HAYWIRE_PRIMARY_ADDRESS
    within: 30s
    since: step
  - &gui-shows-loss
    title: It shows that the heartbeat is lost
    check: { page: /admin/, steps: *ha-status, field: Connection status, equals: Disconnected }
    within: 30s
    since: step
  - &replication-turned
    title: It now replicates from the other server
    check: { command: ha_status, extract: 'Replicating from (\S+)', equals: $HAYWIRE_PRIMARY }
    on: standby
cases:
  - id: TC-1
    title: HA stop and start
    expected: The service fails over and back, with the same products and licence counts
    covers: [REQ-1, REQ-2, REQ-3]
    scenario: ssm/licence-sync
  - id: TC-2
    title: Power loss of the active server
    expected: The standby takes over, and still has the last licence synchronization
    covers: [REQ-1, REQ-2, REQ-3]
    needs: [surroundings]
    steps:
      - title: Synchronize the licences with Cisco
        do:
          page: /admin/
          steps: [{ click: Synchronization }, { click: Actions, beside: Default }, { click: Synchronize }]
      - title: Note its time
        remember: synchronization
        from:
          page: /admin/
          steps: [{ click: Synchronization }]
          cell: { row: { Name: Default, Alerts: Synchronization Successful }, column: Last Synchronization }
        within: 30s
      - { title: Power the active server off, fault: power-off, on: primary, as: lost }
      - *gui-shows-takeover
      - *gui-shows-loss
      - { title: It shows the same licence synchronization, compare: synchronization }
      - { title: Power the lost server on, heal: lost }
      - *replication-turned
  - id: TC-3
    title: Network cut of the active server
    expected: It steps down before the standby takes over
    covers: [REQ-1, REQ-2]
    continues: true
    steps:
      - { title: Cut the active server off all networks, fault: isolate, on: primary, as: cut }
      - *gui-shows-takeover
      - *gui-shows-loss
      - { title: Reconnect the isolated server, heal: cut }
      - *replication-turned
