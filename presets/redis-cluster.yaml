# Redis Cluster and Valkey Cluster. It has the login, the TLS settings and the variables of both products' presets.
# https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/
extends: valkey
recognize: ^(\S*/)?(redis|valkey)(-server|-cluster)?($|[ :@])
# The flag, the server's process title, and Bitnami's variable and image.
recognizeMode: cluster-enabled\W+yes|-server \S+ \[cluster]|^\w+_CLUSTER_CREATOR$|/(redis|valkey)-cluster([:@]|$)
endpoints:
  valkey: null
  master: null
  redis: tcp://NODE:6379
  slots:
    command: |
      eval "$REDIS_CLUSTER_FUNCTIONS"; eval "$REDIS_REQUESTS"; eval "$REDIS_CLUSTER_REQUESTS"
      probe_slots "$HAYWIRE_ADDRESS" && stay_running "$HAYWIRE_DONE" probe_slots_again
    expect: served
    nodes: primary
onNodes:
  env:
    REDIS_CLUSTER_FUNCTIONS: &functions |
      eval "$REDIS_FUNCTIONS"
      command -v valkey-cli >/dev/null || product=redis
      [ "${REDIS_USER:-default}" = default ] || : "${REDIS_USERNAME:=$REDIS_USER}"
      servers=${HAYWIRE_SERVERS:-$HAYWIRE_ADDRESSES}

      # on_server [WORD...] goes to the server of the last split_server, and follows no redirect.
      on_server() {
        cli "$patience" "$server_host" "$server_port" "$@"
      }

      # read_view SERVER sets $view, $own_role, $own_slots and $shard_slots, which a replica has from its master.
      # $masters is a list of HOST:PORT/SLOTS. SLOTS are ranges, separated by commas.
      read_view() {
        split_server "$1"
        view=$(on_server 2>&1 <<END
      cluster info
      cluster nodes
      info replication
      END
        )
        own_role='' own_slots='' own_master='' masters='' owners=''
        while read -r id address flags master_id _ _ _ _ ranges; do
          case $address in *:*@*) address=${address%%@*} ;; *) continue ;; esac
          slots=''
          # A slot in brackets is being migrated.
          for range in ${ranges%%\[*}; do slots=${slots:+$slots,}$range; done
          case $flags in
            myself,master*) own_role=master own_slots=$slots own_master=$id address=$server_host:$server_port ;;
            myself*) own_role=replica own_master=$master_id ;;
          esac
          [ -n "$slots" ] || continue
          case $address in \[*) ;; *:*:*) address="[${address%:*}]:${address##*:}" ;; esac
          masters="$masters $address/$slots" owners="$owners $id/$slots"
        done <<END
      $view
      END
        shard_slots=''
        for owner in $owners; do [ "${owner%/*}" != "$own_master" ] || shard_slots=${owner#*/}; done
        [ -n "$own_role" ]
      }

      # A server that is stopped or loading has no role. After any other error, its role is unknown.
      require_view() {
        read_view "$1" && return
        reason=$(printf '%s\n' "${view:-the server gave no answer}" | head -n 1)
        case $view in
          *'Connection refused'* | *LOADING*) fail "$reason" ;;
          *NOAUTH*) fail "$reason Set REDIS_PASSWORD in onNodes.env" 125 ;;
          *'cluster support disabled'*) fail "$reason. With Sentinel, use extends: $product" 125 ;;
          *) fail "$reason" 125 ;;
        esac
      }

      is_up() {
        case $view in *cluster_state:ok*) ;; *) return 1 ;; esac
      }

      require_serving() {
        require_view "$1"
        [ -n "$own_slots" ] || fail "$1 is not a master with slots"
        is_up || fail "CLUSTERDOWN on $1"
      }

      # probe_slots ADDRESS
      probe_slots() {
        server=$1
        for other in $servers; do
          case $other in "$1":* | "[$1]":*) server=$other ;; esac
        done
        case $server:$port in
          *:6379:6379) ;;
          *:6379:*) read_view "$server" || fail "For port $port, set endpoints: { redis: 'tcp://NODE:$port' }" ;;
        esac
        require_serving "$server"
        replication=$view
        accepts_writes on_server || fail 'too few replicas follow this master'
        echo served
      }

      # find_slot DIGITS sets $slot. This is the CRC16 of the specification's appendix.
      find_slot() {
        crc=0 rest=$1
        while [ -n "$rest" ]; do
          crc=$((crc ^ (48 + ${rest%"${rest#?}"}) << 8)) rest=${rest#?}
          for _ in 1 2 3 4 5 6 7 8; do crc=$(((crc << 1 ^ (crc >> 15) * 4129) & 65535)); done
        done
        slot=$((crc % 16384))
      }

      # find_tag SLOTS sets $tag to a hash tag in one of them. Every slot has a number that hashes to it.
      find_tag() {
        tag=0
        while find_slot "$tag"; do
          ranges=$1,
          while [ -n "$ranges" ]; do
            range=${ranges%%,*} ranges=${ranges#*,}
            [ "$slot" -lt "${range%-*}" ] || [ "$slot" -gt "${range#*-}" ] || return 0
          done
          tag=$((tag + 1))
        done
      }

      # A server on the minority side of a partition knows nothing new, and says that the cluster is down.
      print_masters() {
        patience=4
        read_view "$1" && is_up && echo "$masters"
      }

      find_masters() {
        masters=$(first_answer print_masters "$servers")
        [ -n "$masters" ] || fail 'CLUSTERDOWN: no server answers that the cluster is up'
      }

      # Sets $places, a list of HOST:PORT/TAG. Like a stock client, it keeps that list until a write fails.
      find_places() {
        find_masters
        places=''
        for master in $masters; do
          find_tag "${master#*/}"
          places="$places ${master%/*}/$tag"
        done
        echo "HAYWIRE_MEMO=$places" >&2
      }

      # store_at HOST:PORT/TAG sets $said.
      store_at() {
        split_server "${1%/*}"
        key="$HAYWIRE_NAME{${1#*/}}" patience=2
        if [ "${REDIS_WAIT_REPLICAS:-0}" = 0 ]; then
          said=$(on_server set "$key" "$HAYWIRE_CONTENT") copies=0
        else
          said=$(commands_to_store "$key" "$HAYWIRE_CONTENT" | on_server) copies=${said##*[!0-9]}
        fi
        is_acknowledged "${said%%[!A-Z]*}" "${copies:--1}"
      }

      # Sets $place to one of its arguments. The number at the end of the name chooses the shard.
      choose_place() {
        number=1${HAYWIRE_NAME##*[!0-9]}
        shift $((number % $#))
        place=$1
      }

      store_at_any() {
        choose_place "$@"
        store_at "$place"
      }

      # shellcheck disable=SC2086 # one word for each place
      store_in_cluster() {
        places=$HAYWIRE_MEMO
        [ -n "$places" ] || find_places
        store_at_any $places && return
        case $said in MOVED*) find_places && store_at_any $places && return ;; esac
        echo HAYWIRE_MEMO= >&2
        return 1
      }

      # store_on SERVER
      store_on() {
        patience=2
        require_view "$1"
        [ -n "$own_slots" ] || fail 'MOVED: this server has no slots'
        find_tag "$own_slots"
        store_at "$1/$tag"
      }

      # A key is the record's name and a hash tag.
      find_keys() {
        keys=$(on_server -e --scan --pattern "${HAYWIRE_PREFIX:?}*{*}") || exit
      }

      print_names() {
        find_keys
        for key in $keys; do echo "${key%\{*}"; done
      }

      # After an error, the client goes on with the next command. So each value must be followed by its key.
      print_records() {
        find_keys
        { echo readonly; for key in $keys; do printf 'get %s\necho %s\n' "$key" "$key"; done; } | on_server | {
          read -r value
          for key in $keys; do
            IFS= read -r value
            read -r echoed
            [ "$echoed" = "$key" ] || fail "$key cannot be read: $value"
            printf '%s %s\n' "${key%\{*}" "$value"
          done
        }
      }

      delete_keys() {
        find_keys
        for key in $keys; do echo "del $key"; done | on_server | while read -r count; do
          case $count in 0 | 1) ;; *) fail "$count" ;; esac
        done
      }

      # on_each_master FUNCTION prints nothing unless every master has served before and after it.
      on_each_master() {
        printed=$(
          find_masters
          for one in $masters; do
            patience=4
            require_serving "${one%/*}"
            patience=''
            "$1" || exit
            require_serving "${one%/*}"
          done
        ) || exit
        printf '%s\n' "$printed" | sort -u
      }
  # A shard keeps its slots in a failover.
  shard: |
    eval "$REDIS_CLUSTER_FUNCTIONS"
    require_view "$HAYWIRE_ADDRESS"
    [ -n "$shard_slots" ] || fail 'this server has no slots, and follows no master with slots'
    echo "slot ${shard_slots%%[-,]*}"
  isPrimary: eval "$REDIS_CLUSTER_FUNCTIONS"; require_view "$HAYWIRE_ADDRESS"; [ -n "$own_slots" ]
  # A server that was replaced stays in the list as failed until someone removes it, so only those with slots count.
  healthCheck: |
    eval "$REDIS_CLUSTER_FUNCTIONS"
    require_view "$HAYWIRE_ADDRESS"
    is_up || fail 'CLUSTERDOWN: some slots are not served, or most masters are out of reach'
    case $view in
      *cluster_slots_pfail:[1-9]* | *cluster_slots_fail:[1-9]*) fail 'a master with slots is out of reach' ;;
    esac
    [ -n "$shard_slots" ] || fail 'this server has no slots, and follows no master with slots'
    replication=$view
    case $own_role:$view in
      master:*) accepts_writes on_node || fail 'too few replicas follow this master' ;;
      *master_link_status:up*) ;;
      *) fail 'the server does not replicate' ;;
    esac
  replicatesFrom: eval "$REDIS_CLUSTER_FUNCTIONS"; print_upstream
  readContent: |
    eval "$REDIS_CLUSTER_FUNCTIONS"
    split_server "$HAYWIRE_ADDRESS"
    print_records
  services: [redis-server|valkey-server]
  logs:
    units: [redis-server.service, redis.service, valkey-server.service, valkey.service]
    files: [/var/log/redis/*.log, /var/log/valkey/*.log]
onWitnesses: null
voters: null
clientCommands:
  env:
    REDIS_CLUSTER_FUNCTIONS: *functions
    REDIS_CLUSTER_REQUESTS: |
      connect_to() {
        split_server "$1"
        [ -n "$clients" ] || start_clients "$server_host" "$server_port" || return
        print_connect "$server_host" "$server_port" >&4
      }

      # After MOVED nothing is stored, so a new client looks for the shard.
      store_in_cluster_again() {
        # shellcheck disable=SC2086 # one word for each place
        choose_place $places
        if connect_to "${place%/*}"; then
          commands_to_store "$HAYWIRE_NAME{${place#*/}}" "$HAYWIRE_CONTENT" >&4
          read_acknowledgement <&5 && return
          case $reply in MOVED*) stop_clients ;; *) echo HAYWIRE_MEMO= >&2; fail "$reply $copies" ;; esac
        fi
        store_in_cluster || fail "${said:-no answer from $server_host}"
      }

      # Only the lines of CLUSTER INFO end in a carriage return, and only those of CLUSTER NODES have an @.
      still_has_slots() {
        printf 'cluster info\ncluster nodes\ndbsize\n' >&4
        read_reply <&5 && [ "$reply" = "cluster_state:ok$carriage_return" ] || return
        has_slots=false
        while read_reply <&5; do
          case $reply in
            *' myself,master'*' connected '[0-9]*) has_slots=true ;;
            *@* | *"$carriage_return") ;;
            *) break ;;
          esac
        done
        case $reply in *[!0-9]*) false ;; *) "$has_slots" ;; esac
      }

      # Any doubt is left to the full probe.
      probe_slots_again() {
        if connect_to "$server" && still_has_slots && still_serves; then
          echo served
        else
          stop_clients
          probe_slots "$HAYWIRE_ADDRESS"
        fi
      }
  # With one server, the question is whether that one can commit.
  write: |
    eval "$REDIS_CLUSTER_FUNCTIONS"; eval "$REDIS_REQUESTS"; eval "$REDIS_CLUSTER_REQUESTS"
    case $servers in
      *' '*) store_in_cluster ;;
      *) store_on "$servers" ;;
    esac || fail "${said:-no answer from $server_host}"
    [ -z "$places" ] || stay_running "$HAYWIRE_DONE" store_in_cluster_again
  refused: ^(CLUSTERDOWN|MOVED|ASK|READONLY|NOREPLICAS|LOADING)\b
  read: eval "$REDIS_CLUSTER_FUNCTIONS"; on_each_master print_names
  readContent: eval "$REDIS_CLUSTER_FUNCTIONS"; on_each_master print_records
  remove: eval "$REDIS_CLUSTER_FUNCTIONS"; on_each_master delete_keys
faults:
  # The command goes to a replica of this master: the candidate, or else the first.
  switchover:
    do: |
      eval "$REDIS_CLUSTER_FUNCTIONS"
      read_replication
      replicas=$(echo "$replication" | sed -nE 's/^slave[0-9]+:ip=([^,]+),port=([0-9]+),state=online.*/\1 \2/p')
      [ -n "$replicas" ] || fail 'no replica follows this server'
      read -r server_host server_port <<END
      $(echo "$replicas" | grep -Fw -e "$HAYWIRE_CANDIDATE_ADDRESS" || echo "$replicas")
      END
      on_server -e cluster failover
dataDirectories: [/data, /bitnami/redis/data, /bitnami/valkey/data]
workload: { perSecond: 3 }
limits:
  # A master is suspected after 15 s (cluster-node-timeout), and the vote for its replica may take twice that.
  outage: 60s
  # A deposed master calls itself master until it hears from the others, but refuses writes.
  leaderOverlap: null
dependentKeys:
  - key: endpoints.slots
    reliesOn: [onNodes.isPrimary, onNodes.healthCheck]
    orMatching: REDIS_CLUSTER_FUNCTIONS
    or: &client { with: workload, reliesOn: clientCommands.write, orMatching: REDIS_CLUSTER_FUNCTIONS }
  - key: endpoints.slots
    nodesAre: [containers, pods]
    with: clientCommands.inImage
    or: *client
    why: 'if the test host has the client program, add `endpoints: { slots: { expect: served } }`'
