plan: A step that fails
cases:
  - id: 1
    title: Another node takes over
    steps:
      - { fault: power-off, on: primary, as: old }
  - id: 2
    title: The new primary says what it never says
    continues: true
    steps:
      - { check: { command: model-health, exitCode: 0 }, on: primary }
      - { check: { command: model-health, exitCode: 1 }, on: primary, within: 2s, since: step }
  - id: 3
    title: The node rejoins
    continues: true
    steps:
      - { heal: old }
