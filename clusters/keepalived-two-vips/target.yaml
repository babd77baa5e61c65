name: keepalived-two-vips
extends: keepalived
nodes:
  - { name: web-1, addresses: { public: 192.0.2.11 } }
  - { name: web-2, addresses: { public: 192.0.2.12 } }
endpoints: { one: http://192.0.2.10/, two: http://192.0.2.9/ }
services:
  one: { isPrimary: ip -o addr show | grep -qw 192.0.2.10, endpoints: [one] }
  two: { isPrimary: ip -o addr show | grep -qw 192.0.2.9, endpoints: [two] }
onNodes:
  healthCheck: pidof keepalived && curl -sf http://127.0.0.1/
  start: systemctl start nginx keepalived
  services: [keepalived, nginx]
capabilities: { nft: true, recorder: true }
limits: { outage: 10s, convergence: 60s, recoveryWatch: 20s }
