# ZStack 3.10 or newer with two management nodes. It is untested on the real product: docs/products/zstack.md has the
# public source of each expectation.
extends: keepalived
recognize: (^|/)zstack-hamon$
endpoints:
  # The request by which `zstack-ctl status` tells whether a management node runs. It needs no login.
  api:
    command: >-
      curl -sSf --max-time 4 -H 'Content-Type: application/json'
      -d '{"org.zstack.header.apimediator.APIIsReadyToGoMsg":{}}' "http://${VIP%/*}:8080/zstack/api"
    json: $.result
    extract: '"success" *: *(\w+)'
    equals: 'true'
onNodes:
  env:
    ZSHA2_FUNCTIONS: |
      # Plain `zsha2 status` mixes both nodes, and fails without the peer. With -json it is about this node only.
      ask() { answer=$(zsha2 "$@") || { echo "zsha2 $* failed: $answer" >&2 && exit 125; }; }

      # Sets $value to that key of the answer, in lower case. The nodes may have neither jq nor Python 3.
      take() {
        value=$(printf %s "$answer" | tr -d ' \t\r\n"' | sed -n "s/.*[{,]$1:\([^,}]*\).*/\L\1/p")
        [ -n "$value" ] || { echo "zsha2 printed no $1: $answer" >&2 && exit 125; }
      }

      require() {
        take "$1"
        [ "$value" = "$2" ] || { echo "$1 is $value, expected $2" >&2 && exit 1; }
      }
  healthCheck: |
    eval "$ZSHA2_FUNCTIONS"
    for unit in keepalived zstack-ha; do
      systemctl is-active --quiet $unit || { echo "$unit does not run" >&2 && exit 1; }
    done
    ask status -json
    for key in peerReachable gwReachable vipReachable; do require $key true; done
    require dbStatus active
    require mnStatus running
  # The product spells `slaveSqlRuning` with one n. The pattern also takes the usual spelling.
  replicatesFrom: |
    eval "$ZSHA2_FUNCTIONS"
    ask status -json
    for thread in slaveIoRunning 'slaveSqlRunn*ing'; do
      take "$thread"
      case $value in
        true) ;;
        false) exit 0 ;;
        *) echo "$thread is $value, expected true or false" >&2 && exit 125 ;;
      esac
    done
    ask show-config
    take peerip
    echo "$value"
  stop: zsha2 stop-node -stopvip
  # It waits until the database has caught up, and then for the management node.
  start: { command: zsha2 start-node, timeout: 10min }
  services: [mariadb]
  logs:
    units: [keepalived.service, mariadb.service, zstack-ha.service]
    failOn: exited due to segmentation fault|exited with permanent error|got signal (6|11)
inSync:
  # The manual requires the same type. Other fields, such as the dates, may differ.
  licence: { command: zstack-cli GetLicenseInfo, extract: '"licenseType" *: *"([^"]+)"' }
checks:
  primary-owns-vip: { command: zsha2 status -json, json: $.ownsVip, equals: 'true', on: primary }
  standby-lacks-vip:
    { command: zsha2 status -json, json: $.ownsVip, equals: 'false', on: standbys, when: [before, after] }
versionCommand: zsha2 version
faults:
  switchover: zsha2 demote
guarantees: [two-way-replication]
workload: { module: clients/zsha2.mjs, perSecond: 2, connections: 2, cleanUp: remove }
# The vendor's own tests count the owners of the VIP after 20 s, and wait 600 s for the API.
limits: { leaderOverlap: 20s, outage: 600s }
