versions:
  oldest: { debian: bookworm }
  newest: { debian: testing }
printVersion: [rabbitmqctl, version]
runs:
  power-loss:
    scenario: any/primary-power-loss
    verdict: passed
    reason: The other replicas of a quorum queue elect a leader, which has every confirmed message.
    source: https://www.rabbitmq.com/docs/quorum-queues#leader-election
  partition:
    scenario: any/primary-partitioned
    verdict: passed
    reason: >-
      The majority elects a leader, and the minority confirms nothing. From 4.2 the metadata is in Khepri, which uses
      Raft too, so the minority catches up after the heal.
    source:
      - https://www.rabbitmq.com/docs/metadata-store/failure-recovery
      - https://www.rabbitmq.com/docs/metadata-store/how-to-enable-khepri
    oldest:
      mayFail: [cluster-converges]
      reason: >-
        If the partition outlasts net_ticktime, which takes 45 to 75 s, Mnesia stays partitioned afterwards, because the
        default is to ignore partitions.
      source: https://www.rabbitmq.com/docs/3.13/partitions
  tight-limit:
    scenario: any/primary-power-loss
    target: tight-limit.yaml
    verdict: failed
    failing: [write-stall-within-limit, outage-within-limit]
    reason: The failure detector needs several seconds to suspect a silent node, and the limit is 1 s.
    source: https://github.com/rabbitmq/aten
health:
  service: rabbit-2
  process: beam.smp
  # The cookie is the login of Erlang's tools. Connections to the peers stay open.
  logOut:
    do: rabbitmqctl eval 'erlang:set_cookie(node(), other).'
    undo: RABBITMQ_ERLANG_COOKIE=other rabbitmqctl eval 'erlang:set_cookie(node(), contract).'
