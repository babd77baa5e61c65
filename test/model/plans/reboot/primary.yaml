plan: Reboot
cases:
  - id: 1
    title: The primary reboots
    steps:
      - { fault: reboot, on: primary }
