# The steps with which the engineer replaces those of three imported cases.
'5.1':
  - title: The status is Normal, and the heartbeat is Connected
    check: { page: /admin/, steps: [{ click: High Availability Status }], expect: [Normal, 'status: Connected'] }
    within: 30s
'5.2':
  - { title: The active server is the master, check: { command: ha_status, expect: replication master }, on: primary }
  - title: The standby replicates from it
    check: { command: ha_status, expect: Replicating from $HAYWIRE_PRIMARY }
    on: standby
'5.8':
  - { title: 机柜电源正常, check: { page: 'http://203.0.113.1:8080/', expect: 输入电压：正常 } }
  - { title: Power off the active server, fault: power-off, on: primary, as: lost }
  - title: The standby serves the VIP
    check:
      page: /admin/
      steps: [{ click: High Availability Status }]
      expect: [Degraded, Active Server public address ($HAYWIRE_PRIMARY_ADDRESS)]
    within: 30s
    since: step
  - { title: Power the server on, heal: lost }
  - { title: It returns as the standby, check: { command: ha_status, expect: replication slave }, on: lost }
