plan: Maintenance
cases:
  - id: 1
    title: A standby and then the primary are stopped
    steps:
      - { fault: stop, on: standby, for: 20s }
      - { wait: healthy }
      - { fault: stop, on: primary, as: old }
      - { heal: old }
