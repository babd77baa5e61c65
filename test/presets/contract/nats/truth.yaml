versions:
  oldest: { debian: bookworm }
  newest: { debian: testing }
printVersion: [nats-server, --version]
runs:
  power-loss:
    scenario: any/primary-power-loss
    verdict: passed
    reason: Two of three replicas are a quorum. They elect a leader, which has every acknowledged message.
    source: https://docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering
  partition:
    scenario: any/primary-partitioned
    verdict: passed
    mayFail: [no-recovery-outage, no-sporadic-read-errors]
    reason: >-
      The majority elects a leader. The old one acknowledges nothing without a quorum, and steps down. There is no
      pre-vote, so if it has begun an election by the heal, its higher term deposes the new leader (processVoteRequest,
      processAppendEntryResponse). No server leads until the next election, which may be seconds after the heal.
    source:
      - https://docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering
      - https://github.com/nats-io/nats-server/blob/v2.9.10/server/raft.go
      - https://github.com/nats-io/nats-server/blob/v2.15.1/server/raft.go
  tight-limit:
    scenario: any/primary-power-loss
    target: tight-limit.yaml
    verdict: failed
    failing: [write-stall-within-limit, outage-within-limit]
    reason: An election begins 4 to 9 s after the leader's last message, and the limit is 2 s.
    source: https://github.com/nats-io/nats-server/blob/v2.9.10/server/raft.go
health:
  service: nats-2
  process: nats-server
  logOut: { impossible: the monitoring port has no login }
