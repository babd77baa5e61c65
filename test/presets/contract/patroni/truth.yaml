versions:
  oldest: { debian: bullseye, args: { PG_MAJOR: '13' } }
  newest: { debian: testing, args: { PG_MAJOR: '18' } }
printVersion: [python3, /patroni.py, --version]
runs:
  power-loss:
    scenario: any/primary-power-loss
    verdict: passed
    mayFail: [no-data-loss]
    reason: >-
      A replica takes over once the leader key has expired, within 30 s, and the old primary rejoins. Replication is
      asynchronous, so a commit of the last instant can be lost.
    source: https://patroni.readthedocs.io/en/latest/replication_modes.html
  partition:
    scenario: any/primary-partitioned
    verdict: failed
    failing: [no-data-loss]
    reason: >-
      The primary commits without its replicas until it has failed to renew the leader key. It steps down before the
      key expires, so there is no split brain, but pg_rewind discards those commits.
    source: https://patroni.readthedocs.io/en/latest/replication_modes.html
health:
  service: patroni3
  process: postgres
  logOut:
    do: sed -i '1i host all all all reject' "$PGDATA/pg_hba.conf" && pg_ctl reload
    undo: sed -i 1d "$PGDATA/pg_hba.conf" && pg_ctl reload
