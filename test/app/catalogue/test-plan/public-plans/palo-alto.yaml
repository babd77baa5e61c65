plan: A firewall pair, after Palo Alto
faults:
  unpair:
    do: { manual: Disable HA on $HAYWIRE_NODE and commit }
    prove: { command: show high-availability state, expect: disabled, absent: 'Local:' }
    undo: { manual: Enable HA on $HAYWIRE_NODE and commit }
    effect: stopped
  data-link:
    do: { manual: Unplug HA2 of $HAYWIRE_NODE }
    prove: { command: show interface ha2, expect: 'Link: down', absent: 'Link: up' }
    undo: { manual: Plug HA2 of $HAYWIRE_NODE back in }
cases:
  - id: pair
    title: A unit joins the pair as the passive one
    steps:
      - { fault: unpair, on: fw-b }
      - { task: Give fw-b the lower priority and no preemption }
      - { heal: fw-b }
      - { check: { command: show high-availability state, expect: 'Local: passive' }, on: fw-b }
  - { id: power, title: A unit loses power, steps: [{ fault: power-off, on: fw-a }] }
  - id: cable
    title: The data link is unplugged
    steps: [{ fault: data-link, on: primary, service: stays }, { manual: The HA light of the passive unit is amber }]
