runs:
  power-loss:
    scenario: any/primary-power-loss
    verdict: passed
    reason: The other replicas of a quorum queue elect a leader, which has every confirmed message.
    source: https://www.rabbitmq.com/docs/quorum-queues#leader-election
  partition:
    scenario: any/primary-partitioned
    verdict: passed
    mayFail: [cluster-converges]
    reason: >-
      The majority elects a leader, and the minority confirms nothing. If the partition outlasts net_ticktime, which
      takes 45 to 75 s, Mnesia stays partitioned afterwards, because the default is to ignore partitions.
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
