# keepalived with a virtual IP address. The target adds an endpoint for the service behind it.
system: generic
recognize: keepalived
onNodes:
  env:
    VIP: { required: the virtual IP address }
  # Ask the kernel, because a keepalived that is killed leaves the address behind.
  isPrimary: |
    addresses=$(ip -o address show to "${VIP%/*}") || exit 125
    [ -n "$addresses" ]
  healthCheck: |
    pids=$(pidof keepalived) || exit
    for pid in $pids; do
      if grep -qs '^State:.T' "/proc/$pid/status"; then
        echo 'keepalived is paused' >&2
        exit 1
      fi
    done
  stop: systemctl stop keepalived
  start: systemctl start keepalived
  services: [keepalived]
  logs: { units: [keepalived.service], failOn: exited due to segmentation fault|exited with permanent error }
limits:
  # A backup takes over after three missed advertisements (3.6 s), and repeats its gratuitous ARP after 5 s.
  outage: 15s
  # The role is the address itself, so two nodes must never have it.
  leaderOverlap: 0s
