# Sections 2.2 and 2.3 of ZStack 3.0.0's manual for management-node HA on a shared file system, under its own ids.
# npx haywire run examples/plans/zstack-node-failures.yaml --target examples/plans/zstack-cluster
plan: ZStack management-node HA, node failures
limits: { outage: 60s } # The manual states no limit.
x-sources:
  - &running { command: zsha status, extract: ' : (running)$', count: 1 }
  - &services { command: zsha status, extract: '^\S+ (?:: )?(nfs-\d)$', count: 3 }
cases:
  - id: 2.2.1.1.1
    title: A node without the management VM loses power
    expected: The VM stays where it is, and the node rejoins after it is powered on
    steps:
      - { title: Cut the node's power, fault: power-off, on: standby, as: lost }
      - { title: Power it on and let it boot, heal: lost }
      - { title: It shows the HA service on all three nodes, check: *services, on: lost, within: 60s, since: step }
      - { title: The GUI shows all hosts as connected, check: hosts-connected, within: 60s, since: step }
  - id: 2.2.1.1.2
    title: The node with the management VM loses power
    expected: Another node starts the VM, and the node rejoins after it is powered on
    steps:
      - { title: Cut the node's power, fault: power-off, on: primary, as: lost }
      - { title: The other nodes show the VM as running, check: *running, within: 30s, since: step }
      - { title: Power it on and let it boot, heal: lost }
      - { title: It shows the HA service on all three nodes, check: *services, on: lost, within: 60s, since: step }
      - { title: The GUI shows all hosts as connected, check: hosts-connected, within: 60s, since: step }
  - id: 2.2.1.2a
    title: The node with the management VM loses only the data network
    expected: There is no failover
    steps:
      - { title: Cut it, fault: isolate, with: { networks: [data] }, on: primary, for: 20s, service: stays }
  - { id: 2.2.1.2b, title: One link of a bond fails, notApplicable: These nodes have no bonds }
  - id: 2.2.1.2.1
    title: A node without the management VM loses its networks
    expected: The VM stays where it is, and the node rejoins after it is reconnected
    steps:
      - title: Cut its management and storage networks
        fault: isolate
        with: { networks: [public, storage] }
        on: standby
        as: lost
      - { title: Reconnect it, heal: lost }
      - { title: Every node shows the HA service on all three, check: *services, within: 60s, since: step }
      - { title: The GUI shows all hosts as connected, check: hosts-connected, within: 60s, since: step }
  - id: 2.2.1.2.2
    title: The node with the management VM loses its networks
    expected: Another node starts the VM, and the node rejoins after it is reconnected
    steps:
      - title: Cut its management and storage networks
        fault: isolate
        with: { networks: [public, storage] }
        on: primary
        service: moves
        as: lost
      - { title: The other nodes show the VM as running, check: *running, within: 30s, since: step }
      - { title: Reconnect it, heal: lost }
      - { title: It shows the HA service on all three nodes, check: *services, on: lost, within: 60s, since: step }
      - { title: The GUI shows all hosts as connected, check: hosts-connected, within: 60s, since: step }
  - id: 2.2.2a
    title: Two nodes lose power
    expected: After both are powered on, they rejoin and the management VM runs
    steps:
      - { title: Cut the power of two nodes, fault: power-off, on: [primary, standby], as: lost }
      - { title: Power them on and let them boot, heal: lost }
      - { title: They show the VM as running, check: *running, on: lost, within: 60s, since: step }
      - { title: They show the HA service on all three nodes, check: *services, on: lost, within: 60s, since: step }
      - { title: The GUI shows all hosts as connected, check: hosts-connected, within: 60s, since: step }
  - id: 2.2.2b
    title: Two nodes lose their networks
    expected: After both are reconnected, they rejoin and the management VM runs
    steps:
      - title: Cut the management and storage networks of two nodes
        fault: isolate
        with: { networks: [public, storage] }
        on: [primary, standby]
        service: may-stop
        as: lost
      - { title: Reconnect them, heal: lost }
      - { title: They show the VM as running, check: *running, on: lost, within: 60s, since: step }
      - { title: They show the HA service on all three nodes, check: *services, on: lost, within: 60s, since: step }
      - { title: The GUI shows all hosts as connected, check: hosts-connected, within: 60s, since: step }
  - { id: 2.3.1, title: A broken node is replaced, notApplicable: This site has no spare server }
  - { id: 2.3.2, title: Two nodes are broken, notApplicable: The manual says that this needs five nodes }
