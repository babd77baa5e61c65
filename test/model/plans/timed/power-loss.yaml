plan: A timed fault
cases:
  - id: 1
    title: The primary is off for 40 s
    steps:
      - { fault: power-off, on: primary, for: 40s }
