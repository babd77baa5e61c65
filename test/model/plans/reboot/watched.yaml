plan: Reboot
cases:
  - id: 1
    title: A node is primary meanwhile
    steps:
      - { fault: reboot, on: primary, as: old }
      - { check: { command: model-role }, on: primary, as: new }
      - { heal: old }
      - { check: { command: model-health }, on: old, within: 3min, since: fault old }
