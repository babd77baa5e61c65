plan: Power loss
cases:
  - id: 1
    title: Another node takes over
    steps:
      - { fault: power-off, on: primary, as: old }
  - id: 2
    title: The node rejoins
    continues: true
    steps:
      - { heal: old }
