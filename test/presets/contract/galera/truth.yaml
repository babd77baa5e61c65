versions:
  oldest: { debian: bookworm }
  newest: { debian: testing }
printVersion: [mariadbd, --version]
runs:
  power-loss:
    scenario: any/primary-power-loss
    verdict: passed
    reason: Two of three nodes keep quorum, and have every commit. The third rejoins by a state transfer.
    source: https://galeracluster.com/library/documentation/weighted-quorum.html
  partition:
    scenario: any/primary-partitioned
    verdict: passed
    reason: The lone node can commit nothing and leaves the primary component. The others go on.
    source: https://galeracluster.com/library/documentation/weighted-quorum.html
  tight-limit:
    scenario: any/primary-power-loss
    target: outage-limit.yaml
    verdict: failed
    failing: [write-stall-within-limit]
    mayFail: [outage-within-limit]
    reason: No node commits until the lost one has been silent for 5 s (evs.suspect_timeout), and the limit is 2 s.
    source: https://galeracluster.com/library/documentation/recovery.html
health:
  service: galera3
  process: mariadbd
  logOut:
    do: mariadb -pexample -e "set wsrep_on = off; alter user root@localhost identified by 'other'"
    undo: mariadb -pother -e "set wsrep_on = off; alter user root@localhost identified by 'example'"
