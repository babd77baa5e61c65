# Redis with Sentinel. docs/clusters/presets.md says what it needs, and how to give it credentials.
system: generic
recognize: ^(?!.*sentinel)(\S*/)?redis(-server)?($|[ :@])|^REDIS_REPLICATION_MODE$
endpoints: { redis: 'tcp://NODE:6379' }
onNodes:
  env:
    REDIS_FUNCTIONS: &functions |
      set -f
      password=${REDISCLI_AUTH:-${REDIS_PASSWORD:-${REDIS_PASSWORD_FILE:+$(cat "$REDIS_PASSWORD_FILE")}}}
      port=${REDIS_PORT_NUMBER:-6379} sentinel_port=${REDIS_SENTINEL_PORT_NUMBER:-26379}
      # cli SECONDS HOST PORT [WORD...] sends the words, or else the commands on its input. SECONDS may be empty.
      cli() (
        seconds=$1 host=$2 port=$3
        shift 3
        [ -z "$password" ] || export REDISCLI_AUTH="$password"
        exec ${seconds:+timeout $seconds} redis-cli -h "$host" -p "$port" \
          ${REDIS_USERNAME:+--user "$REDIS_USERNAME"} ${REDIS_TLS_CA_FILE:+--tls --cacert "$REDIS_TLS_CA_FILE"} \
          ${REDIS_TLS_CERT_FILE:+--cert "$REDIS_TLS_CERT_FILE" --key "$REDIS_TLS_KEY_FILE"} "$@"
      )
      on_node() { cli '' "$HAYWIRE_ADDRESS" "$port" -e "$@"; }
      # Each argument is a command. On its input, redis-cli goes on if the Sentinel needs no password.
      on_sentinel() (
        password=${REDIS_SENTINEL_PASSWORD:-$password}
        printf '%s\n' "$@" | cli 1 "$sentinel" "$sentinel_port" 2>/dev/null
      )
      sentinels_watching() {
        cli 1 "$1" "$port" client list | sed -nE 's/.* addr=\[?([^] ]*)\]?:[0-9]+ .* name=sentinel-\S*-cmd .*/\1/p'
      }
      # Succeeds if this Sentinel has quorum, because otherwise it knows nothing new. Never guesses among several sets.
      try_sentinel() {
        sentinel=$1 name=$REDIS_MASTER_SET
        if [ -z "$name" ]; then
          said=$(on_sentinel 'info sentinel') || return
          case $said in *master1:*) fail 'Sentinel has several masters; set REDIS_MASTER_SET' ;; esac
          case $said in *master0:*) name=${said#*master0:name=} name=${name%%,*} ;; *) return 1 ;; esac
        fi
        said=$(on_sentinel "sentinel get-master-addr-by-name $name" "sentinel ckquorum $name") || return
        set -- $said
        master=$1 master_port=$2 usable=$4
        [ "$3" = OK ]
      }
      # find_sentinel HOST...: a Sentinel runs beside a server, or is among its clients. 124 means that the host is off.
      find_sentinel() {
        for server; do
          try_sentinel "$server" && return
          [ $? = 124 ] || for other in $(sentinels_watching "$server"); do try_sentinel "$other" && return; done
        done
        fail 'No Sentinel with quorum names a master'
      }
      on_master() { find_sentinel $HAYWIRE_ADDRESSES; cli 5 "$master" "$master_port" -e "$@"; }
      # store KEY VALUE [OPTIONS] by default waits for no replica, like a stock client. Hexadecimal needs no quoting.
      store() {
        value=$(printf %s "$2" | od -An -v -tx1 | tr -d '\n' | sed 's/ /\\x/g') replicas=${REDIS_WAIT_REPLICAS:-0}
        set -- $(printf 'set %s "%s" %s\nwait %s 1000\n' "$1" "$value" "$3" "$replicas" | on_master)
        echo "$*"
        [ "$1" = OK ] && [ "$2" -ge "$replicas" ]
      }
      # These take on_node or on_master.
      names() { "$1" --scan --pattern "${HAYWIRE_PREFIX:?}*"; }
      records() {
        keys=$(names "$1") || return
        "$1" eval "local lines = {}
          for index, key in ipairs(ARGV) do lines[index] = key .. ' ' .. redis.call('get', key) end
          return lines" 0 $(echo "$keys" | sort -u)
      }
      fail() { echo "$1" >&2; exit 1; }
  # True on a master that accepts writes.
  isPrimary: |
    eval "$REDIS_FUNCTIONS"
    case $(on_node info replication) in *min_slaves_good_slaves:0*) false ;; *role:master*) ;; *) false ;; esac
  healthCheck: |
    eval "$REDIS_FUNCTIONS"
    on_node info replication | grep -Eq 'state=online|master_link_status:up' || fail 'the server does not replicate'
    find_sentinel "$HAYWIRE_ADDRESS"
    others=$(on_sentinel "sentinel master $name" | sed -n '/^num-other-sentinels$/ { n; p; }')
    [ "$usable" -gt "$others" ] || fail 'a Sentinel is down'
    [ "$(sentinels_watching "$HAYWIRE_ADDRESS" | wc -l)" -ge "$usable" ] || fail 'a Sentinel does not watch this server'
  replicatesFrom: |
    eval "$REDIS_FUNCTIONS"
    on_node info replication | sed -n 's/\r//; /^master_host:/ { s///; h; }; /^master_link_status:up/ { g; p; }'
  readContent: eval "$REDIS_FUNCTIONS"; records on_node
  services: [redis-server]
  logs: { units: [redis-server.service, redis-sentinel.service], failOn: REDIS BUG REPORT START }
onWitnesses:
  recognize: sentinel([-_.]?(node)?[-_.]?\d+|[-_.][a-z]|\.sh|\.conf)?($|[ :@])
voters: witnesses
clientCommands:
  inImage: true
  env: { REDIS_FUNCTIONS: *functions }
  write: eval "$REDIS_FUNCTIONS"; store "$HAYWIRE_NAME" "$HAYWIRE_CONTENT"
  refused: READONLY|NOREPLICAS|No Sentinel
  read: eval "$REDIS_FUNCTIONS"; names on_master
  readContent: eval "$REDIS_FUNCTIONS"; records on_master
  remove: eval "$REDIS_FUNCTIONS"; keys=$(names on_master) && { [ -z "$keys" ] || on_master del $keys; }
faults:
  # Sentinel chooses the new master.
  switchover:
    do: |
      eval "$REDIS_FUNCTIONS"; find_sentinel "$HAYWIRE_ADDRESS"
      said=$(on_sentinel "sentinel failover $name")
      [ "$said" = OK ] || fail "Sentinel answered: $said"
guarantees: [no-automatic-failback]
dataDirectories: [/data, /bitnami/redis/data]
workload: { perSecond: 5, cleanUp: remove }
limits: { leaderOverlap: 0s }
