versions:
  oldest: { debian: bullseye }
  newest: { debian: testing }
printVersion: [pacemakerd, --version]
needsOwnImage: Pacemaker has no official image
runs:
  power-loss:
    scenario: any/primary-power-loss
    verdict: passed
    reason: With two_node the survivor keeps its quorum and starts the address. The guide's stickiness keeps it there.
    source: https://clusterlabs.org/projects/pacemaker/doc/2.1/Clusters_from_Scratch/html/active-passive.html
  partition:
    scenario: any/primary-partitioned
    verdict: failed
    failing: [no-split-brain, demotion-before-takeover, fenced-before-takeover]
    mayFail: [no-recovery-outage]
    reason: >-
      Both nodes keep their quorum and neither is fenced, so both run the address. After the heal, the default
      multiple-active=stop_start stops it on both before it starts on one, which clients may notice.
    source: https://clusterlabs.org/projects/pacemaker/doc/2.1/Clusters_from_Scratch/html/fencing.html
health:
  service: pcmk-2
  process: pacemaker-controld
  supervisor: pacemakerd
  logOut: { impossible: root needs no login }
