# The known weaknesses of this cluster, for `haywire run --target pacemaker --expected-failures FILE`.

# PostgreSQL runs in Pacemaker's unit, so both hang. Corosync still answers, and no other node has a reason to fence.
# Haywire waits the full 10 minutes for a failover.
- scenario: any/primary-services-hung
  check: write-stall-within-limit
  reason: Without SBD and a watchdog, nothing notices a Pacemaker that hangs, https://github.com/ClusterLabs/sbd/pull/106
