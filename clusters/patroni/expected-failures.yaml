# The known weaknesses of this cluster, for `haywire run --target patroni --expected-failures FILE`.
# Most depend on timing, so a run can miss them.

# Writes fail as soon as a table must grow. If a checkpoint comes first, PostgreSQL logs a PANIC and restarts.
- scenario: any/disk-full
  check: [write-stall-within-limit, no-log-errors]
  reason: Patroni does not fail over if the primary's disk is full, https://github.com/patroni/patroni/issues/1732

- scenario: any/primary-services-hung
  check: no-data-loss
  reason: A Patroni that hung can take the leader's lock back, https://github.com/patroni/patroni/pull/2689

# The former primary logs "Failed to reload config_file", and keeps the old value while it reports being healthy.
- scenario: any/primary-partitioned
  check: nodes-stay-in-sync
  reason: Patroni 3.0 drops a change of settings that it reads just as it stops PostgreSQL for pg_rewind

# The leader keeps renewing its lock, so Haywire waits the full 10 minutes for a failover.
- scenario: any/disk-stall
  check: [primary-takes-over, write-stall-within-limit]
  reason: Patroni does not notice that the primary's disk hangs, https://github.com/patroni/patroni/pull/1331
