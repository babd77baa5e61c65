versions:
  oldest: { conda: [redis-server=6.2] }
  newest: { conda: [redis-server=8.8] }
printVersion: [redis-server, --version]
runs:
  power-loss:
    scenario: any/primary-power-loss
    verdict: failed
    failing: [no-split-brain]
    mayFail: [no-data-loss]
    reason: >
      The old master starts as a master again, and accepts writes until a Sentinel reconfigures it about 10 s later.
      Replication is asynchronous, so the last write may be lost.
    source: https://github.com/redis/redis/issues/1255
  partition:
    scenario: any/primary-partitioned
    verdict: failed
    failing: [no-split-brain, demotion-before-takeover, no-data-loss]
    reason: The old master keeps accepting writes while a replica is promoted, and discards them when it rejoins.
    source: https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/#consistency-under-partitions
health:
  service: redis-3
  process: redis-server
  logOut:
    do: redis-cli config set requirepass other
    undo: redis-cli -a other config set requirepass ''
