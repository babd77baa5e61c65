name: rabbitmq
system: generic
nodes:
  - { name: rabbit-1, addresses: { public: 192.0.2.11 } }
  - { name: rabbit-2, addresses: { public: 192.0.2.12 } }
  - { name: rabbit-3, addresses: { public: 192.0.2.13 } }
endpoints: { amqp: 'tcp://NODE:5672' }
onNodes:
  # At least two nodes must report this node as the queue's leader, because a partitioned node still reports itself.
  isPrimary: test $(curl -sZ -m 2 "http://guest:guest@rabbit-[1-3]:15672/api/queues/%2f?columns=leader,node" | tr ']' '\n' | grep -cE "\"(leader|node)\":\"rabbit@$HAYWIRE_NODE\"") -ge 2
  healthCheck: test $(curl -s http://guest:guest@127.0.0.1:15672/api/nodes | grep -oE '"running":true|"partitions":\[\]' | wc -l) = 6
  stop: systemctl stop rabbitmq-server
  start: systemctl start rabbitmq-server
  services: [rabbitmq-server]
clientCommands:
  write: publish "$HAYWIRE_NAME $HAYWIRE_CONTENT"
  refused: '"routed":false'
  read: messages
  readContent: messages
  remove: for n in 1 2 3; do curl -sf -m 10 -X DELETE http://guest:guest@rabbit-$n:15672/api/queues/%2f/records/contents && exit; done; exit 1
inSync:
  users:
    { url: 'http://NODE:15672/api/users', login: { user: guest, password: 'file:ui-password' }, confidential: true }
checks:
  queue-page:
    page: 'http://NODE:15672/#/queues/%2F/records'
    loginSteps:
      - { fill: Username, with: guest }
      - { fill: Password, with: 'file:ui-password' }
      - { click: Login }
    on: standbys
    primary: 'Leader (\S+)'
  paused-in-minority:
    command: curl -sS -m 5 http://127.0.0.1:15672/
    exitCode: 7
    when: no-quorum
guarantees: [no-primary-without-quorum]
capabilities: { nft: true, recorder: true }
workload: { prefix: hw, perSecond: 5, cleanUp: remove }
limits: { convergence: 3min }
