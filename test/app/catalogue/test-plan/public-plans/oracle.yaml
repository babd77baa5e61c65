plan: Oracle RAC on bare metal
faults:
  data-paths: { do: /root/paths offline, prove: multipath -ll | grep -q faulty, undo: /root/paths running }
  root-paths:
    do: { command: lun-map remove $HAYWIRE_NODE, on: san }
    prove: { command: lun-map show $HAYWIRE_NODE, expect: unmapped, absent: mapped, on: san }
    undo: { clientCommand: ./map-and-reset $HAYWIRE_NODE }
    effect: down
    timeout: 20min
cases:
  - { id: panic, title: A kernel panics, steps: [{ fault: kernel-crash, on: rac-1 }] }
  - { id: data-lun, title: A node loses its data LUN, steps: [{ fault: data-paths, on: rac-2, for: 5min }] }
  - { id: root-lun, title: A node loses its root LUN, steps: [{ fault: root-paths, on: rac-2 }] }
