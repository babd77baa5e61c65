# The known weaknesses of this cluster, for `haywire run --target keepalived --expected-failures FILE`.

- scenario: any/primary-partitioned
  check: [no-split-brain, demotion-before-takeover]
  reason: VRRP has no quorum, so both servers take the VIP, https://github.com/acassen/keepalived/issues/2370

# Only keepalived removes the VIP. While it is paused, `ip address` shows the VIP on both servers.
- scenario: any/primary-services-hung
  check: no-split-brain
  reason: A keepalived that hangs keeps the VIP, as one that is killed does, https://github.com/acassen/keepalived/issues/2361
