name: redis
extends: redis
nodes:
  - { name: redis-1, addresses: { public: 192.0.2.11 } }
  - { name: redis-2, addresses: { public: 192.0.2.12 } }
  - { name: redis-3, addresses: { public: 192.0.2.13 } }
onNodes:
  stop: systemctl stop redis-server
  start: systemctl start redis-server redis-sentinel
  services: [redis-server, redis-sentinel]
clientCommands:
  env: { REDIS_WAIT_REPLICAS: '1' }
  # An application's sessions, made with the preset's functions.
  logIn: eval "$REDIS_FUNCTIONS"; session=session-$(date +%s%N); store $session haywire 'ex 7200' >&2 && echo $session
  useLogin: |
    eval "$REDIS_FUNCTIONS"
    user=$(on_master get "$HAYWIRE_LOGIN") && echo "${user:-no such session}" && test "$user" = haywire
  loginEnded: no such session
  logOut: eval "$REDIS_FUNCTIONS"; on_master del "$HAYWIRE_LOGIN"
faults: { switchover: null } # Sentinel promotes a replica while the old master still accepts writes
guarantees: [no-primary-without-quorum, no-automatic-failback, login-survives, lost-nodes-reported]
capabilities: { nft: true, recorder: true }
workload: { prefix: hw, perSecond: 5 } # more writes fall into a brief loss
limits: { convergence: 2min, failureDetection: 20s }
