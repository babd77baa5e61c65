# The first procedure of Cisco's article on SSM On-Prem 8 HA clusters. FO and FB keep its step numbers.
# npx haywire run examples/plans/ssm-failover.yaml --target examples/plans/ssm-appliance
plan: SSM On-Prem account synchronization during failover and failback
limits: { outage: 60s } # The article states no limit.
x-sources:
  - &ha-page { page: /admin/, steps: [{ click: High Availability Status }] }
  - &active { <<: *ha-page, extract: 'Active Server\s+public address \((\S+)\)', equals: $HAYWIRE_PRIMARY_ADDRESS }
  - &standby { <<: *ha-page, extract: 'Standby Server\s+public address \((\S+)\)' }
  # The states of the cluster and of the heartbeat. A lost standby is marked as Degraded too.
  - &states { <<: *ha-page, extract: '(?:^|status: )(Normal|Degraded|Connected|Disconnected)$' }
  - &normal { <<: *states, oneOf: [Normal, Connected], count: 2 }
  - &degraded { <<: *states, oneOf: [Degraded, Disconnected], count: 3 }
  - &sync-page { page: /admin/, steps: [{ click: Synchronization }] }
  - &master { command: ha_status, cell: { column: state }, equals: streaming }
  - &slave { command: ha_status, extract: 'Replicating from (\S+)', equals: $HAYWIRE_PRIMARY }
  - &stopped { command: ha_status, field: Error, equals: cluster is not currently running on this node }
  - &no-gui { clientCommand: 'curl -ksSI https://$HAYWIRE_ADDRESS:8443/', exitCode: 7 } # 7: connection refused
cases:
  - id: HA
    title: High availability
    expected: One server is active, synchronizes with Cisco, and replicates to the other
    steps:
      - { title: The GUI shows a normal cluster, check: *normal, within: 30s }
      - title: Synchronize with Cisco Software Central
        do:
          {
            page: /admin/,
            steps: [{ click: Synchronization }, { click: Actions, beside: Default }, { click: Synchronize }],
          }
      - title: It succeeds
        check: { <<: *sync-page, cell: { row: Default, column: Alerts }, equals: Synchronization Successful }
        within: 30s
      - title: Note its time
        remember: synchronization
        from: { <<: *sync-page, cell: { row: Default, column: Last Synchronization } }
      - { title: The active database is the master, check: *master, on: primary, as: first }
      - { title: The other one replicates from it, check: *slave, on: standby, as: second }
  - id: FO
    title: Failover
    expected: The second server takes over, and the first returns as its standby
    continues: true
    steps:
      - { title: Stop HA on the first server, fault: stop, on: first }
      - { title: Its console shows the stop, check: *stopped, on: first }
      - { title: Its GUI is down, check: *no-gui, on: first }
      - { title: The GUI at the VIP shows the second server as active, check: *active, within: 15s, since: step }
      - { title: The heartbeat is disconnected, check: *degraded, within: 15s, since: step }
      - { title: The first server is shown as standby, check: { <<: *standby, equals: $HAYWIRE_ADDRESS_FIRST } }
      - { title: The synchronization is still listed, compare: synchronization }
      - { title: Start HA on the first server, heal: first }
      - { title: It replicates from the second, check: *slave, on: first, within: 30s, since: step }
      - { title: The second database is the master, check: *master, on: second, within: 30s, since: step }
      - { title: The heartbeat is connected, check: *normal, within: 30s, since: step }
      - title: Create and activate the account TEST
        do:
          page: /admin/
          steps:
            - { click: Accounts }
            - { click: New Account }
            - { fill: Local Account Name, with: TEST-$HAYWIRE_UNIQUE }
            - { fill: Cisco Smart Account, with: example.com }
            - { fill: Cisco Virtual Account, with: TEST123 }
            - { fill: Email for notification, with: admin@example.com }
            - { click: Submit }
            - { click: Account Requests }
            - { click: Actions, beside: TEST-$HAYWIRE_UNIQUE }
            - { click: Approve }
      - { title: The first server still has no GUI, check: *no-gui, on: first }
  - id: FB
    title: Failback
    expected: The first server takes over again, and has the new account
    continues: true
    steps:
      - { title: Stop HA on the second server, fault: stop, on: second }
      - { title: Its console shows the stop, check: *stopped, on: second }
      - { title: Its GUI is down, check: *no-gui, on: second }
      - { title: The GUI at the VIP shows the first server as active, check: *active, within: 15s, since: step }
      - { title: The heartbeat is disconnected, check: *degraded, within: 15s, since: step }
      - { title: The second server is shown as standby, check: { <<: *standby, equals: $HAYWIRE_ADDRESS_SECOND } }
      - title: The account TEST is active
        check:
          page: /admin/
          steps: [{ click: Accounts }]
          cell: { row: TEST-$HAYWIRE_UNIQUE, column: Account Status }
          equals: Active
      - { title: The second server still has no GUI, check: *no-gui, on: second }
      - { title: Start HA on the second server, heal: second }
      - { title: It replicates from the first, check: *slave, on: second, within: 30s, since: step }
      - { title: The heartbeat is connected, check: *normal, within: 30s, since: step }
      - title: Synchronize the account TEST
        do:
          page: /admin/
          steps: [{ click: Synchronization }, { click: Actions, beside: TEST-$HAYWIRE_UNIQUE }, { click: Synchronize }]
      - title: It succeeds
        check:
          <<: *sync-page
          cell: { row: TEST-$HAYWIRE_UNIQUE, column: Alerts }
          equals: Synchronization Successful
        within: 30s
