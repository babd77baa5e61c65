plan: Reboot
cases:
  - id: 1
    title: A standby reboots, and then the primary
    steps:
      - { fault: reboot, on: standby }
      - { fault: reboot, on: primary }
