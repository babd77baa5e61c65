versions:
  oldest: { conda: [redis-server=6.2] }
  newest: { conda: [redis-server=8.8] }
printVersion: [redis-server, --version]
runs:
  power-loss:
    scenario: any/primary-power-loss
    verdict: passed
    mayFail: [no-data-loss]
    reason: >
      The shard's replica is elected after the node timeout, and all shards refuse requests just before that. The old
      master returns as a replica. Replication is asynchronous, so the last write may be lost.
    source: https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/#availability
  partition:
    scenario: any/primary-partitioned
    verdict: failed
    failing: [no-data-loss]
    reason: >
      The old master accepts writes until the node timeout, and discards them when it rejoins. From then on it refuses
      them, so there is no split brain, although it calls itself master until the heal.
    source: https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/#write-safety
  no-failover:
    scenario: any/primary-power-loss
    target: no-failover.yaml
    clientEnv: { PORT: '6379', REDISCLI_AUTH: example }
    verdict: failed
    failing: [outage-within-limit]
    mayFail: [write-stall-within-limit, primary-takes-over, no-data-loss]
    reason: >
      The third shard's replica has cluster-replica-no-failover. Its slots are then not covered, so all shards refuse
      requests until the master returns.
    source: https://github.com/redis/redis/blob/7.0/redis.conf
health:
  service: redis-6
  process: redis-server
  logOut:
    do: redis-cli -p 7000 config set requirepass other
    undo: redis-cli -p 7000 -a other config set requirepass ''
