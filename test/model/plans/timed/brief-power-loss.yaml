plan: A brief fault
cases:
  - id: 1
    title: A brief power loss moves the service
    steps:
      - { fault: power-off, on: primary, for: 29s, service: moves }
