name: galera
extends: galera
nodes:
  - { name: db-1, addresses: { public: 192.0.2.11 } }
  - { name: db-2, addresses: { public: 192.0.2.12 } }
  - { name: arbiter, addresses: { public: 192.0.2.13 }, role: witness }
onNodes:
  env: { MYSQL_DATABASE: demo }
  stop: systemctl stop mariadb
  start: systemctl start mariadb
  services: [mariadb]
  logs: { units: [mariadb.service, garb.service] }
clientCommands: { env: { MYSQL_USER: demo, MYSQL_DATABASE: demo } }
capabilities: { nft: true, recorder: true }
workload: { prefix: hw }
limits:
  # Galera gives up a silent node after 15 s at most (evs.inactive_timeout).
  demotion: 15s
  recoveryWatch: 15s
  # The others then have 7.5 s to agree on the new membership (evs.install_timeout).
  outage: 23s
  convergence: 2min
