versions:
  oldest: { debian: bookworm }
  newest: { debian: testing }
printVersion: [etcd, --version]
runs:
  power-loss:
    scenario: any/primary-power-loss
    verdict: passed
    reason: The other members elect a leader after the election timeout of 1 to 2 s, and no committed write is lost.
    source: https://etcd.io/docs/v3.4/op-guide/failures/#leader-failure
  partition:
    scenario: any/primary-partitioned
    verdict: passed
    reason: >-
      The majority elects a leader, the old one steps down, and nothing is lost. Pre-vote is on by default from 3.5, so
      its return forces no election.
    source:
      - https://etcd.io/docs/v3.4/op-guide/failures/#network-partition
      - '`etcd --help`, under --pre-vote'
    oldest:
      mayFail: [no-automatic-failback, no-needless-failover, no-recovery-outage, cluster-converges]
      reason: >-
        Pre-vote is off by default in 3.4, so the member returns with a higher term and forces another election. Its
        length and its winner are random.
      source: https://etcd.io/docs/v3.4/op-guide/failures/#network-partition
  tight-limit:
    scenario: any/primary-power-loss
    target: tight-limit.yaml
    verdict: failed
    failing: [write-stall-within-limit]
    mayFail: [outage-within-limit]
    reason: No write is committed for at least the election timeout of 1 s. A probe once a second may not prove that.
    source: https://etcd.io/docs/v3.4/tuning/#time-parameters
health:
  service: etcd-2
  process: etcd
  logOut: { impossible: /health needs no login }
