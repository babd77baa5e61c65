versions:
  oldest: { debian: bullseye }
  newest: { debian: testing }
printVersion: [sh, -c, keepalived --version 2>&1]
needsOwnImage: keepalived has no official image
runs:
  power-loss:
    scenario: any/primary-power-loss
    verdict: passed
    reason: >-
      The backup takes the address 3.6 s after the last advertisement. The returning master preempts it, which is
      VRRP's default, and the backup gives the address up at the master's first advertisement.
    source: https://www.rfc-editor.org/rfc/rfc3768#section-6.4
  partition:
    scenario: any/primary-partitioned
    verdict: failed
    failing: [no-split-brain, demotion-before-takeover]
    mayFail: [vip-announced-after-takeover]
    reason: >-
      VRRP has no quorum. The backup hears no advertisements and takes the address, while the master keeps it. If the
      backup hears the master first after the heal, the master sends no gratuitous ARP.
    source:
      - https://www.rfc-editor.org/rfc/rfc3768#section-6.4
      - https://github.com/acassen/keepalived/issues/160
health:
  service: keepalived-2
  process: keepalived
  logOut: { impossible: keepalived has no login }
