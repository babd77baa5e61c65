name: keepalived
extends: keepalived
nodes:
  - { name: web-1, addresses: { public: 192.0.2.11 } }
  - { name: web-2, addresses: { public: 192.0.2.12 } }
endpoints: { web: http://192.0.2.10/ }
onNodes:
  env: { VIP: 192.0.2.10 }
  healthCheck: pidof keepalived && curl -sf http://127.0.0.1/
  start: systemctl start nginx keepalived
  services: [keepalived, nginx]
  logs: { files: [/var/log/nginx/error.log], failOn: exited on signal 11|segmentation fault }
inSync:
  licence: { command: cat /etc/shop/licence, ignore: '^Installed on' }
checks:
  status-page: { url: http://NODE/status, equals: $HAYWIRE_PRIMARY }
  vip-on-primary: { command: ip -json address, json: &vip '$..[?@.local=="192.0.2.10"].local', count: 1, on: primary }
  vip-not-on-standby: { command: ip -json address, json: *vip, count: 0, on: standbys, when: [before, after] }
guarantees: [no-automatic-failback]
versionCommand: dpkg-query -Wf '${Version}' keepalived
upgrade:
  command: dpkg -i /opt/next/*.deb
  rollback: dpkg -i /opt/former/*.deb
  version: dpkg-query -Wf '${Version}' keepalived
capabilities: { nft: true, recorder: true }
limits: { outage: 10s, convergence: 60s, recoveryWatch: 20s, statusLag: 10s }
