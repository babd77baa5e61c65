plan: A brief fault
cases:
  - id: 1
    title: The primary is isolated briefly
    steps:
      - { fault: isolate, on: primary, for: 28s }
