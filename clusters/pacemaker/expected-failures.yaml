# The known weaknesses of this cluster, for `haywire run --target pacemaker --expected-failures FILE`.

# When `pacemaker` is paused, PostgreSQL hangs too, because it runs in that unit. Corosync still answers, so no node
# fences the primary, and Haywire waits the full 10 minutes. The entry would also excuse an outage while `postgres` or
# `corosync` is paused: check in the report that the cluster ended those by itself.
- scenario: any/primary-services-hung
  check: [write-stall-within-limit, outage-within-limit]
  reason: This cluster has no watchdog (SBD) to notice that Pacemaker hangs, https://lists.clusterlabs.org/pipermail/users/2020-August/027602.html
