name: redis
system: generic
nodes:
  - { name: redis-1, addresses: { public: 192.0.2.11 } }
  - { name: redis-2, addresses: { public: 192.0.2.12 } }
  - { name: redis-3, addresses: { public: 192.0.2.13 } }
endpoints: { redis: 'tcp://NODE:6379' }
onNodes:
  # True on a master that accepts writes.
  isPrimary: redis-cli info replication | awk -F'[:\r]' '/^role:master/ { m = 1 } /^min_slaves_good_slaves:0/ { m = 0 } END { exit !m }'
  healthCheck: redis-cli -p 26379 sentinel ckquorum demo | grep -q 'OK 3 usable' && redis-cli info replication | grep -Eq 'connected_slaves:2|master_link_status:up'
  replicatesFrom: redis-cli info replication | awk -F'[:\r]' '/^master_host/ { host = $2 } /^master_link_status:up/ { print host }'
  stop: systemctl stop redis-server
  start: systemctl start redis-server redis-sentinel
  services: [redis-server, redis-sentinel]
  logs: { units: [redis-server.service, redis-sentinel.service], failOn: REDIS BUG REPORT START }
  readContent: redis-records redis-cli -e
clientCommands:
  write: redis-write "$HAYWIRE_NAME" "$HAYWIRE_CONTENT"
  refused: READONLY|NOREPLICAS|No Sentinel
  read: redis-master --scan --pattern "$HAYWIRE_PREFIX*"
  readContent: redis-records redis-master
  remove: redis-master --scan --pattern "$HAYWIRE_PREFIX*" | xargs -r redis-master del
  logIn: session=session-$(date +%s%N); redis-write $session haywire ex 7200 >&2 && echo $session
  useLogin: user=$(redis-master get "$HAYWIRE_LOGIN") && echo "${user:-no such session}" && test "$user" = haywire
  loginEnded: no such session
  logOut: redis-master del "$HAYWIRE_LOGIN"
guarantees: [no-primary-without-quorum, no-automatic-failback, login-survives, lost-nodes-reported]
capabilities: { nft: true, recorder: true }
workload: { prefix: hw, perSecond: 5, cleanUp: remove }
limits: { convergence: 2min, failureDetection: 20s }
