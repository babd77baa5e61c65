# Sources with the output of a healthy cluster, on which a release said yes. No entry may be removed or reworded.
# The outputs are modelled on those of real software. The primary is fw-a.
#
# check    a check, which reads the file $OUTPUT unless it has a `url` or `clientCommand`
# endpoint or else an endpoint, whose URL serves the output
# broken   outputs that must not pass. null is a missing file
# ambiguous the text may be in the wrong value, so the answer is now unknown, with an exact read to write instead
# refused  the release that did not say yes, if there is one. verify.ts checks that against a checkout

# Labels that resemble a text of `absent`
bond:
  ambiguous: true
  check: { expect: 'MII Status: up', absent: down }
  refused: 2dec18ef
  healthy: |
    Bonding Mode: fault-tolerance (active-backup)
    MII Status: up
    Up Delay (ms): 0
    Down Delay (ms): 0

    Slave Interface: eth0
    MII Status: up
    Link Failure Count: 0
  broken:
    - "MII Status: up\nDown Delay (ms): 0\n\nSlave Interface: eth1\nMII Status: down"
    - "MII Status: up\nDown Delay (ms): 0\n\nSlave Interface: eth1\nMII Status: DOWN"
    - "MII Status: up\nDown Time (s): 200"
systemd:
  check: { expect: 'State: running', absent: failed }
  refused: 2dec18ef
  healthy: |
    * db-1
        State: running
        Units: 212 loaded (incl. loaded aliases)
         Jobs: 0 queued
       Failed: 0 units
  broken:
    - "    State: running\n   Failed: 2 units"
    - "    State: running\n   Failed: 0 of 3 peers answer"
    - "    State: running\n   Failed: 0x1f"
    - "    State: running\n   Failed: 0.5"
replica:
  check: { expect: 'Slave_IO_Running: Yes', absent: error }
  refused: 2dec18ef
  healthy: |
    *************************** 1. row ***************************
                  Slave_IO_Running: Yes
                        Last_Error:
                      Skip_Counter: 0
                     Last_IO_Error:
  broken:
    - "Slave_IO_Running: Yes\n      Last_Error: Duplicate entry '1' for key 'PRIMARY'\n    Skip_Counter: 0"
    - "Slave_IO_Running: Yes\n      Last_Error:\nDuplicate entry"
pcs:
  ambiguous: true
  check: { expect: partition with quorum, absent: [OFFLINE, FAILED, Stopped] }
  healthy: |
    * Current DC: fw-a (version 2.1.5) - partition with quorum
    * Online: [ fw-a fw-b ]
    * vip	(ocf:heartbeat:IPaddr2):	 Started fw-a
    corosync: active/disabled
  broken:
    - "partition with quorum\n\nFailed Resource Actions:\n  * vip_start_0 on fw-b 'not running' (7): call=12"
    - "partition with quorum\nFailed Resource Actions:"
    - partition WITHOUT quorum
json-without-errors:
  check: { expect: '"status": "ok"', absent: error }
  refused: 2dec18ef
  healthy: '{"status": "ok", "errors": [], "last_error": null, "errorCount": 0, "error_text": ""}'
  broken:
    - '{"status": "ok", "errors": ["disk full"]}'
    - '{"status": "ok", "errors": [], "errorCount": 3}'
    - '{"status": "ok", "last_error": "timeout"}'
counters:
  check: { expect: eth0, absent: [error, down] }
  refused: 2dec18ef
  healthy: 'eth0 state=up errors=0 link_downs=0'
  broken:
    - 'eth0 state=DOWN errors=0'
    - 'eth0 DOWN errors: 0'
    - "eth0\nPeer DOWN errors: 0"
    - 'eth0 state=up errors=07'
interface-counts:
  check: { expect: line protocol is up, absent: error }
  refused: 2dec18ef
  healthy: |
    GigabitEthernet0/1 is up, line protocol is up
         0 input errors, 0 CRC, 0 frame, 0 overrun, 0 ignored
         0 output errors, 0 collisions, 1 interface resets
  broken:
    - "line protocol is up\n     10 input errors, 0 CRC"
    - "line protocol is up\n     0 ERROR  Gi0/1"
summary-counts:
  check: { absent: failed }
  refused: 2dec18ef
  healthy: 'Checks: 12 Passed, 0 Failed'
  broken: ['Checks: 11 Passed, 1 Failed', 'slot 0 Failed']
error-metric:
  check: { expect: db_up 1, absent: error }
  refused: 2dec18ef
  healthy: |
    # HELP db_errors_total Errors since the start.
    # TYPE db_errors_total counter
    db_errors_total{kind="io"} 0
    db_up 1
  broken: ["db_errors_total{kind=\"io\"} 4\ndb_up 1", "db_state{is=\"ERROR\"} 0\ndb_up 1"]
drbd:
  ambiguous: true
  check: { expect: UpToDate, absent: [Inconsistent, Outdated] }
  healthy: "r0 role:Primary\n  disk:UpToDate\n  fw-b role:Secondary\n    peer-disk:UpToDate"
  broken: ["r0 role:Primary\n  disk:UpToDate\n    peer-disk:Outdated"]
other-words:
  check: { absent: [down, FAIL, fault] }
  healthy: 'Failover on, default route, download complete'
  broken: ['sync0 link-down', 'SYNC_FAILED', '']
ignored-label:
  check: { absent: down, ignore: '^Down Delay \(ms\)' }
  healthy: "MII Status: up\nDown Delay (ms): 200"
  broken: ["MII Status: down\nDown Delay (ms): 200"]

# Scripts
count:
  check:
    clientCommand: |
      errors=$(grep -c ERROR "$OUTPUT")
      test "$errors" = 0
  refused: 2dec18ef
  healthy: all fine
  broken: [ERROR disk full, null]
count-of-a-command:
  check:
    clientCommand: |
      down=$(cat "$OUTPUT" | grep -c 'is down')
      echo "$down down"
    expect: 0 down
  refused: 2dec18ef
  healthy: eth0 is up
  broken: [eth0 is down, '', null]
count-of-lines:
  check:
    clientCommand: |
      errors=$(grep ERROR "$OUTPUT" | wc -l)
      echo "$errors errors"
    absent: 1 errors
  refused: 2dec18ef
  healthy: all fine
  broken: [ERROR disk full, null]
earlier-line:
  check:
    clientCommand: |
      grep -q 'is up' "$OUTPUT"
      errors=$(grep -c ERROR /dev/null || true)
      test "$errors" = 0
  healthy: eth0 is up
  broken: [eth0 is down]
unchecked-lines:
  check:
    clientCommand: |
      set +e
      lines=$(grep ERROR "$OUTPUT")
      test -z "$lines"
  healthy: all fine
  broken: [ERROR disk full]
loop:
  check:
    clientCommand: |
      for node in fw-a fw-b; do
        grep -q "$node up" "$OUTPUT" || exit 1
      done
  healthy: "fw-a up\nfw-b up"
  broken: ["fw-a down\nfw-b up"]

# `extract` beside `expect`
word-beside-number:
  check: { expect: master, extract: 'lag: (\d+)' }
  refused: 2dec18ef
  healthy: "role: master\nlag: 3"
  broken: ["role: slave\nlag: 3", "role: master\nlag: unknown"]
field-beside-word:
  check: { expect: 'role: master', extract: 'version: (\S+)' }
  refused: 2dec18ef
  healthy: "role: master\nversion: 7.2"
  broken: ["role: slave\nversion: 7.2"]
extracted-state:
  check: { expect: Active, extract: 'Local: (\S+)' }
  healthy: "Local: Active\nPeer: Standby"
  broken: ["Local: Faulty\nPeer: Active"]
extracted-words:
  check: { expect: Active, extract: 'Local: ([A-Z][a-z]+ \w+)' }
  healthy: "Local: Active ready\nPeer: Standby ready"
  broken: ["Local: Faulty ready\nPeer: Active ready"]
extracted-number:
  check: { expect: '0', extract: 'lag: (\d+)' }
  healthy: "lag: 0\nerrors: 0"
  broken: ["lag: 30\nerrors: 0"]

# Responses
meta-version:
  check: { url: $OUTPUT, expect: 8-202212 }
  refused: 2dec18ef
  healthy: '<meta name="version" content="8-202212"><h1>Welcome</h1>'
  broken:
    - '<meta name="version" content="8-202206"><h1>Welcome</h1>'
    - '<meta name="version" content="8-202206"><!-- 8-202212 --><script src="8-202212.js"></script>'
shown-version:
  check: { url: $OUTPUT, expect: '1.0' }
  healthy: '<meta name="viewport" content="initial-scale=1.0"><p>Version 1.0'
  broken: ['<meta name="viewport" content="initial-scale=1.0"><p>Version 0.9']
shown-word:
  check: { url: $OUTPUT, expect: 'yes' }
  healthy: '<meta name="mobile-web-app-capable" content="yes"><p>Synced: yes'
  broken: ['<meta name="mobile-web-app-capable" content="yes"><p>Synced: no']
markup:
  check: { url: $OUTPUT, expect: 'class="ok"' }
  healthy: '<p class="ok">Cluster</p>'
  broken: ['<p class="bad">Cluster</p>']
endpoint-word:
  endpoint: { expect: Welcome }
  healthy: '<h1>Welcome</h1>'
  broken: ['<h1>Sorry</h1><!-- Welcome -->']
endpoint-code:
  endpoint: { expect: app-root }
  healthy: '<body><app-root></app-root></body>'
  broken: ['<h1>Sorry</h1>']
endpoint-prefix:
  endpoint: { expect: Welc }
  healthy: '<h1>Welcome</h1>'
  broken: ['<h1>Sorry</h1>']
endpoint-suffix:
  endpoint: { expect: SQL }
  refused: 2dec18ef
  healthy: '<p>Powered by PostgreSQL'
  broken: ['<h1>Sorry</h1>']
endpoint-name:
  endpoint: { expect: Press }
  refused: 2dec18ef
  healthy: '<p>Powered by WordPress'
  broken: ['<h1>Sorry</h1>']
endpoint-state:
  endpoint: { expect: Ready }
  healthy: Ready
  broken: [NotReady, NodeNotReady, UnReady, NeverReady, WaitingForReady, PartiallyReady]
endpoint-abbreviation:
  endpoint: { expect: OK }
  healthy: OK
  broken: [NotOK, NOK, BROKEN]
endpoint-version:
  endpoint: { expect: '6.1' }
  refused: 2dec18ef
  healthy: '<meta name="generator" content="WordPress 6.1"><h1>Shop</h1>'
  broken: ['<meta name="generator" content="WordPress 6.10"><h1>Shop</h1>']
endpoint-metric:
  endpoint: { expect: db_up 1 }
  healthy: "# HELP db_up 1 if the server is up.\ndb_up 1\n"
  broken: ["# HELP db_up 1 if the server is up.\ndb_up 0\n"]

# The primary
promoted:
  check: { primary: 'Promoted\W+(\S+)' }
  healthy: "* Promoted: [ fw-a ]\n* Unpromoted: [ fw-b ]"
  broken: ['* Promoted: [ fw-a fw-b ]', '* Promoted: fw-a fw-b', '* Promoted: fw-a, fw-b', '* Promoted: [ fw-b ]']
first-of-an-order:
  check: { primary: 'Order: ([\w-]+),' }
  healthy: 'Order: fw-a, fw-b'
  broken: ['Order: fw-b, fw-a']
rest-of-the-line:
  check: { primary: 'Promoted: \[ (\S+) .*' }
  healthy: 'Promoted: [ fw-a ]'
  broken: ['Promoted: [ fw-a fw-b ]']
last-of-a-list:
  check: { primary: '(\S+) \]' }
  healthy: 'Masters: [ fw-a ]'
  broken: ['Masters: [ fw-b fw-a ]']
json-leaders:
  check: { primary: '"leaders": \[\s*"([^"]+)' }
  healthy: '{"leaders": ["fw-a"], "followers": ["fw-b"]}'
  broken: ['{"leaders": ["fw-a", "fw-b"]}', "{\"leaders\": [\n  \"fw-a\",\n  \"fw-b\"\n]}"]
leader-and-followers:
  check: { primary: 'Leader: (\S+)' }
  healthy: 'Leader: fw-a  Followers: fw-b fw-c'
  broken: ['Leader: fw-b  Followers: fw-a fw-c']
primary-and-standby:
  check: { primary: 'primary ([\w-]+)' }
  healthy: 'Roles: primary fw-a, standby fw-b'
  broken: ['Roles: primary fw-a, primary fw-b']
owner-column:
  check: { primary: '^vip:?\s+(\S+)' }
  healthy: "Resource Owner Peer\nvip fw-a fw-b\nvip:  fw-a  fw-b"
marked-member:
  check: { primary: '([\w-]+)\*' }
  healthy: 'Members: [ fw-a* fw-b ]'
  broken: ['Members: [ fw-a* fw-b* ]']
primary-address:
  check: { primary: 'master is (\S+)' }
  healthy: 'master is [2001:db8::a]:5432'
  broken: ['master is [2001:db8::a:1]:5432']
primary-address-and-port:
  check: { primary: 'address=(\S+)' }
  healthy: 'address=2001:db8::a:6379'
  broken: ['address=2001:db8::b:6379']

# Addresses
ipv4:
  check: { expect: 192.0.2.10 }
  healthy: inet 192.0.2.10/24
  broken: [inet 192.0.2.100/24]
ipv6:
  ambiguous: true
  check: { expect: '2001:db8::10' }
  healthy: eth0  UP  2001:db8::10:1/64 2001:db8::10/128
  broken: ['eth0  UP  2001:db8::10:1/64', 'eth0  UP  fd00:2001:db8::10/64']
ipv6-in-a-sentence:
  ambiguous: true
  check: { expect: ['2001:db8::10', 'addr:2001:db8::11', '2001:db8::12', 'fe80::'] }
  healthy: "2001:db8::10: alive\naddr:2001:db8::11%eth0\n2001:db8::12:26379\nfe80::1"
selected-address:
  check: { only: $HAYWIRE_PRIMARY_ADDRESS, expect: up }
  healthy: "127.0.0.2 up\n127.0.0.20 down"
  broken: ["127.0.0.2 down\n127.0.0.20 up"]

# Metrics
metric:
  check: { only: db_streaming, expect: '1' }
  healthy: |
    # HELP db_streaming Value is 1 if the replica streams, 0 otherwise.
    # TYPE db_streaming gauge
    db_streaming{scope="shop"} 1
  broken:
    - |
      # HELP db_streaming Value is 1 if the replica streams, 0 otherwise.
      db_streaming{scope="shop"} 0
metric-type:
  check: { expect: '# TYPE db_up gauge' }
  healthy: "# TYPE db_up gauge\ndb_up 1"
section-comment:
  check: { expect: [Replication, 'role:master'] }
  healthy: "# Replication\nrole:master\nconnected_slaves:1"
  broken: ["# Replication\nrole:slave"]

# What stands beside an expected text
attention:
  check: { only: local, expect: ACTIVE }
  healthy: "1 (local)  192.0.2.1  100%  ACTIVE   fw-a\n2          192.0.2.2  0%    STANDBY  fw-b"
  broken: ['1 (local)  192.0.2.1  100%  ACTIVE(!)  fw-a']
expected-attention:
  check: { expect: ACTIVE(!) }
  healthy: '1 (local)  ACTIVE(!)  fw-a'
role-in-brackets:
  ambiguous: true
  check: { expect: [Active, Online] }
  healthy: "State: Active (primary)\nLink: Online (LACP)"
  broken: ["State: Active (degraded)\nLink: Online"]
unit:
  ambiguous: true
  check: { expect: active, absent: [inactive, failed] }
  healthy: 'Active: active (running) since Sun 2027-01-03 01:00:00 UTC; 2h ago'
  broken: ['Active: inactive (dead)']
vip:
  check: { only: vip, expect: 'Started $HAYWIRE_PRIMARY' }
  healthy: "* fence-b  (stonith:fence_ipmilan):  Started fw-a\n* vip  (ocf:heartbeat:IPaddr2):  Started fw-a"
  broken: ["* fence-b  (stonith:fence_ipmilan):  Started fw-a\n* vip  (ocf:heartbeat:IPaddr2):  Stopped"]
replicas:
  check: { only: Replica, expect: streaming }
  healthy: "| db-1 | Leader  | running   | 4 |   |\n| db-2 | Replica | streaming | 4 | 0 |"
  broken: ["| db-1 | Leader  | running | 4 |   |\n| db-2 | Replica | stopped |   |   |"]
full-count:
  check: { expect: healthy }
  healthy: 3/3 nodes healthy
  broken: [1/3 nodes healthy, unhealthy, not healthy]
quorate:
  check: { expect: 'Quorate: Yes' }
  healthy: "Nodes:            2\nQuorate:          Yes\nFlags:            2Node Quorate WaitForAll"
  broken: ["Nodes:            1\nQuorate:          No"]
galera:
  check: { expect: [wsrep_cluster_size 3, Synced, Primary] }
  healthy: "wsrep_cluster_size\t3\nwsrep_cluster_status\tPrimary\nwsrep_local_state_comment\tSynced"
  broken: ["wsrep_cluster_size\t3\nwsrep_cluster_status\tnon-Primary\nwsrep_local_state_comment\tSynced"]
json-flag:
  check: { expect: '"healthy":true' }
  healthy: '{"healthy":true,"reason":""}'
  broken: ['{"healthy":false,"reason":"no leader"}']
chinese:
  check: { expect: 正常, absent: 故障 }
  healthy: 状态：正常
  broken: [状态：不正常]
colours:
  check: { expect: 'state: up' }
  healthy: "state: \e[32mup\e[0m"
  broken: ["state: \e[31mdown\e[0m"]
number:
  check: { extract: 'Lag: (\S+)', number: at most 5 }
  refused: 9ea6d4a4
  healthy: 'Lag: 3'
  broken: ['Lag: 30', 'Lag: NaN']
