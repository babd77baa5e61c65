plan: SAP HANA scale-up, after SUSE
cases:
  - { id: stop, title: The primary database stops and registers by itself, scenario: any/primary-graceful-stop }
  - id: kill-secondary
    title: The secondary database is killed
    steps: [{ fault: kill-process, on: standby, with: { process: hdbdaemon }, selfHealing: true }]
  - id: register
    title: The primary database fails and is registered by hand
    steps:
      - { fault: kill-process, on: primary, as: old, with: { process: hdbdaemon }, service: moves }
      - { check: { command: SAPHanaSR-showAttr, expect: SFAIL }, on: primary, within: 2min, since: fault }
      - { heal: old }
      - { do: { command: /usr/local/sbin/register-and-refresh, timeout: 10min }, on: old }
  - id: crash
    title: A node crashes and is recovered after its boot
    steps:
      - { fault: kernel-crash, on: hana-1 }
      - { heal: hana-1 }
      - { do: sbd -d /dev/sdc message LOCAL clear && crm cluster start, on: hana-1 }
      - { do: { command: /usr/local/sbin/register-and-refresh, timeout: 10min }, on: hana-1 }
  - { id: stop-secondary, title: The secondary database stops, steps: [{ fault: stop, on: standby }] }
  - id: replication-network
    title: The replication network fails without a takeover
    steps:
      - { fault: isolate, on: primary, with: { networks: replication }, service: stays }
      - { check: { command: SAPHanaSR-showAttr, expect: SFAIL }, on: primary, within: 2min, since: fault }
