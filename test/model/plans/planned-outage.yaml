plan: Planned outage
cases:
  - id: 1
    title: The cluster starts after all nodes were off
    steps:
      - { fault: power-off, on: all, service: may-stop, for: 20s }
