plan: Reboot
cases:
  - id: 1
    title: Another node takes over
    steps:
      - { fault: reboot, on: primary, service: moves }
