plan: Network partition
cases:
  - id: 1
    title: Only one side serves, until the end of the case heals the partition
    steps:
      - { fault: partition, on: primary }
      - { wait: served }
