versions:
  oldest: { debian: trixie }
  newest: { debian: testing }
printVersion: [valkey-server, --version]
runs:
  power-loss:
    scenario: any/primary-power-loss
    verdict: passed
    mayFail: [no-data-loss]
    reason: >
      The old primary returns without replicas, so it refuses writes. Replication is asynchronous, so the last write
      may be lost.
    source: https://valkey.io/topics/sentinel/#example-2-basic-setup-with-three-boxes
  partition:
    scenario: any/primary-partitioned
    verdict: failed
    failing: [no-split-brain, demotion-before-takeover, no-data-loss]
    reason: >-
      A replica is promoted after 5 s, but the old primary accepts writes for the default min-replicas-max-lag, 10 s.
    source: https://valkey.io/topics/sentinel/#consistency-under-partitions
health:
  service: valkey-replica-2
  process: valkey-server
  logOut:
    do: valkey-cli -a example config set requirepass other
    undo: valkey-cli -a other config set requirepass example
