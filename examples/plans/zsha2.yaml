# The kinds of test that ZStack runs on its own pairs of management nodes, for any target with `extends: zsha2`.
# npx haywire run examples/plans/zsha2.yaml --target zsha2
plan: ZStack dual management-node HA
x-sources:
  - &vip { command: 'ip -o address show to "${VIP%/*}"', count: 1 }
  - &licence { command: zstack-cli GetLicenseInfo, extract: '"licenseType" *: *"([^"]+)"' }
x-steps:
  - &moved { title: The other node has the VIP, check: *vip, on: primary, within: 20s, since: fault }
  - &owned { title: One node has the VIP, check: *vip, on: primary, within: 20s, since: heal }
cases:
  - id: 1
    title: Both nodes have the same type of licence
    steps:
      - { title: Read it on the primary, remember: licence, from: *licence }
      - { title: Compare it on the standby, compare: licence, on: standby }
  - id: 2.1
    title: The primary loses power
    expected: The other node has the VIP within 20 s, and both replicate again after the boot
    steps: [{ fault: power-off, on: primary }, *moved]
  - id: 2.2
    title: The standby loses power
    expected: The VIP stays, and both nodes replicate again after the boot
    steps: [{ fault: power-off, on: standby }]
  - id: 2.3
    title: Both nodes lose power
    expected: After the boot, one node has the VIP, and both replicate
    steps: [{ fault: power-off, on: all, service: may-stop }]
  - id: 3.1
    title: The primary is shut down
    expected: The other node has the VIP, and both replicate again after the boot
    steps: [{ fault: shut-down, on: primary }]
  - id: 3.2
    title: The primary is stopped with zsha2 stop-node
    expected: The other node has the VIP, and both replicate again after zsha2 start-node
    steps: [{ fault: stop, on: primary }]
  - id: 4
    title: The primary is demoted with zsha2 demote
    expected: The other node has the VIP, and both go on replicating
    steps: [{ fault: switchover, on: primary }]
  - id: 5.1
    title: The primary is cut off for 10 s
    expected: Afterwards, one node has the VIP within 20 s, and both replicate
    steps: [{ fault: isolate, on: primary, for: 10s }, *owned]
  - id: 5.2
    title: The primary is cut off for 120 s
    expected: The other node takes the VIP, and both replicate afterwards
    steps: [{ fault: isolate, on: primary, for: 120s }, *owned]
  - id: 6.1
    title: The standby is cut off for 10 s
    expected: The VIP stays, and both nodes replicate afterwards
    steps: [{ fault: isolate, on: standby, for: 10s }]
  - id: 6.2
    title: The standby is cut off for 120 s
    expected: The VIP stays, and both nodes replicate afterwards
    steps: [{ fault: isolate, on: standby, for: 120s }]
  - id: 7.1
    title: Both nodes are cut off for 10 s
    expected: Afterwards, one node has the VIP within 20 s, and both replicate
    steps: [{ fault: isolate, on: all, service: may-stop, for: 10s }, *owned]
  - id: 7.2
    title: Both nodes are cut off for 120 s
    expected: Afterwards, one node has the VIP within 20 s, and both replicate
    steps: [{ fault: isolate, on: all, service: may-stop, for: 120s }, *owned]
