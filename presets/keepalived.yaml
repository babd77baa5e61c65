# keepalived with a virtual IP address. The target adds an endpoint for the service behind it.
system: generic
recognize: keepalived
onNodes:
  env:
    VIP: { required: the virtual IP address }
  # Ask the kernel, because a keepalived that is killed leaves the address behind.
  isPrimary: ip -o address show to "${VIP%/*}" | grep -q .
  healthCheck: pidof keepalived
  stop: systemctl stop keepalived
  start: systemctl start keepalived
  services: [keepalived]
  logs: { units: [keepalived.service], failOn: exited due to segmentation fault|exited with permanent error }
