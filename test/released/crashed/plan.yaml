# Saves the files that a crash during the fault would leave.
plan: Open journal
cases:
  - id: J-1
    title: A fault is in effect
    steps:
      - { fault: mark, on: a }
      - { check: { clientCommand: cp state/haywire/unhealed/*/*.json* . } }
