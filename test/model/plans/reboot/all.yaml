plan: Reboot
cases:
  - id: 1
    title: All nodes reboot
    steps:
      - { fault: reboot, on: all }
