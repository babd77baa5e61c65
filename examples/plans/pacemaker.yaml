# The usual tests before a Pacemaker cluster goes live. PM-9 asks a person, so run it in a terminal or with --dashboard:
# npx haywire run examples/plans/pacemaker.yaml --target pacemaker
plan: Pacemaker and PostgreSQL HA acceptance
requirements:
  R-1: Planned work does not need a maintenance window
  R-2: The database survives the loss of any one server
  R-3: There is never more than one primary
limits: { outage: 90s }
faults:
  standby-mode:
    do: pcs node standby
    prove: crm_standby --query --quiet | grep -qw on
    undo: pcs node unstandby
    proveUndone: crm_standby --query --quiet | grep -qw off
    effect: stopped
x-sources:
  - &status { command: crm_mon --output-as=xml }
cases:
  - id: PM-1
    title: The configuration is fit for production
    expected: It is valid, the cluster has quorum, and each node has a fence device
    covers: [R-3]
    steps:
      - { title: Validate the configuration, check: { command: crm_verify --live-check }, on: primary }
      - { title: Read the quorum, check: { command: corosync-quorumtool -s, field: Quorate, equals: 'Yes' } }
      - { title: Count the nodes, check: { command: corosync-quorumtool -s, field: Nodes, equals: 3 } }
      - title: Each fence device runs
        check: { <<: *status, xpath: '//resource[@id="fence-$HAYWIRE_NODE"][@failed="false"]/@role', equals: Started }
  - id: PM-2
    title: Planned switchover
    expected: The database and its VIP move, and no constraint is left behind
    covers: [R-1]
    steps:
      - { fault: switchover, on: primary, as: old }
      - { check: vip-on-primary }
      - { heal: old }
      - { check: no-move-left }
  - id: PM-3
    title: The primary is put in standby mode
    expected: Another node takes over, and the old primary returns as a standby
    covers: [R-1]
    steps:
      - { fault: standby-mode, on: primary, as: old }
      - { check: { <<: *status, xpath: '//node[@standby="true"]/@name', equals: $HAYWIRE_NODE_OLD }, on: primary }
      - { heal: old }
      - { check: replication-page, within: 30s, since: step }
  - id: PM-4
    title: Maintenance mode
    expected: The resources keep running, unmanaged
    covers: [R-1]
    steps:
      - { fault: maintenance-mode, on: primary, service: stays }
      - { check: { <<: *status, xpath: //cluster_options/@maintenance-mode, equals: true } }
  - id: PM-5
    title: The database process is killed
    expected: Pacemaker recovers it without an administrator
    covers: [R-2]
    steps:
      - { fault: kill-service, on: primary, with: { service: postgres }, selfHealing: true }
  - id: PM-6
    title: The primary loses power
    expected: It is fenced, a standby is promoted, and the licence and the configuration are kept
    covers: [R-2, R-3]
    steps:
      - { remember: licence, from: cat /etc/demo/licence }
      - title: Change the configuration
        do: crm_attribute --name acceptance-test --update $HAYWIRE_UNIQUE
        prove: &changed
          command: crm_attribute --name acceptance-test --query --quiet --default none
          equals: $HAYWIRE_UNIQUE
          noneOf: none
        undo: crm_attribute --name acceptance-test --delete
      - { fault: power-off, on: primary, as: old }
      - check: { <<: *status, xpath: '//node[@online="false"][@unclean="false"]/@name', equals: $HAYWIRE_NODE_OLD }
        within: 60s
        since: fault old
      - { check: *changed }
      - { compare: licence }
      - { heal: old }
  - { id: PM-7, title: The primary loses the cluster network, covers: [R-2, R-3], scenario: any/primary-partitioned }
  - id: PM-8
    title: Both standbys fail at once
    expected: The last node has no quorum and gives up the VIP, until the others return
    covers: [R-3]
    steps:
      - { fault: power-off, on: standbys }
      - { check: { <<: *status, xpath: //current_dc/@with_quorum, equals: false }, within: 30s, since: fault }
      - check: { <<: *status, xpath: '//resource[@id="vip"]/@role', equals: Stopped }
        within: 90s
        since: fault
      - { heal: all }
  - id: PM-9
    title: Handover
    expected: The cluster is healthy, and the operators can see that
    steps:
      - { check: status-page }
      - { check: quorum-page }
      - { manual: The operators have the address and the login of the status page }
