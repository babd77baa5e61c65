versions:
  oldest:
    conda: [postgresql=12]
    args: { PG_MAJOR: '12', PGDATA: /var/lib/postgresql/data, DATA: /var/lib/postgresql/data }
  newest:
    { debian: testing, args: { PG_MAJOR: '18', PGDATA: /var/lib/postgresql/18/docker, DATA: /var/lib/postgresql } }
printVersion: [postgres, --version]
runs:
  power-loss:
    scenario: any/standby-power-loss
    verdict: passed
    reason: Replication is asynchronous, so the primary does not wait for the standby, which then catches up.
    source: https://www.postgresql.org/docs/15/warm-standby.html#STREAMING-REPLICATION
  partition:
    scenario: any/primary-partitioned
    verdict: passed
    reason: Nothing promotes the standby. The primary rightly keeps its role, goes on serving and loses nothing.
    source: https://www.postgresql.org/docs/15/warm-standby-failover.html
  primary-lost:
    scenario: any/primary-power-loss
    target: outage-limit.yaml
    verdict: failed
    failing: [outage-within-limit]
    mayFail: [write-stall-within-limit, primary-takes-over]
    reason: Nothing promotes the standby, so the outage lasts until the primary is back.
    source: https://www.postgresql.org/docs/15/warm-standby-failover.html
health:
  service: standby
  process: postgres
  logOut:
    do: sed -i '1i host all all all reject' "$PGDATA/pg_hba.conf" && pg_ctl reload
    undo: sed -i 1d "$PGDATA/pg_hba.conf" && pg_ctl reload
