name: rabbitmq
extends: rabbitmq
nodes:
  - { name: rabbit-1, addresses: { public: 192.0.2.11 } }
  - { name: rabbit-2, addresses: { public: 192.0.2.12 } }
  - { name: rabbit-3, addresses: { public: 192.0.2.13 } }
onNodes:
  env: { RABBITMQ_QUEUE: haywire }
  stop: systemctl stop rabbitmq-server
  start: systemctl start rabbitmq-server
  services: [rabbitmq-server]
inSync:
  users:
    { url: 'http://NODE:15672/api/users', login: { user: guest, password: 'file:ui-password' }, confidential: true }
checks:
  queue-page:
    page: 'http://NODE:15672/#/queues/%2F/haywire'
    loginSteps:
      - { fill: Username, with: guest }
      - { fill: Password, with: 'file:ui-password' }
      - { click: Login }
    on: standbys
    field: Leader
    extract: rabbit@(.+)
    equals: $HAYWIRE_PRIMARY
  paused-in-minority:
    command: curl -sS -m 5 http://127.0.0.1:15672/
    exitCode: 7
    when: no-quorum
guarantees: [no-primary-without-quorum]
capabilities: { nft: true, recorder: true }
workload: { prefix: hw }
limits: { convergence: 3min }
