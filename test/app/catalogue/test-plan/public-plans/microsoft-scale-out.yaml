plan: SAP HANA scale-out on Azure, after Microsoft
cases:
  - id: worker
    title: A worker of the primary site crashes
    steps:
      - { wait: served, on: a }
      - { fault: kernel-crash, on: worker-a, service: recovers }
      - { wait: served, on: b }
