plan: A brief fault
cases:
  - id: 1
    title: The primary is stopped briefly
    steps:
      - { fault: stop, on: primary, for: 25s }
