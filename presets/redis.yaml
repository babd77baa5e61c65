# Redis with Sentinel. docs/clusters/presets.md says what it needs, and how to give it credentials.
system: generic
recognize: ^(?!.*sentinel)(\S*/)?redis(-server)?($|[ :@])|^REDIS_REPLICATION_MODE$
endpoints:
  redis: tcp://NODE:6379
  # Replicas accept connections while there is no master, so only this shows the outage.
  master:
    command: eval "$REDIS_FUNCTIONS"; eval "$REDIS_REQUESTS"; probe_master && stay_running "$HAYWIRE_DONE" probe_again
    expect: served
onNodes:
  env:
    # The preset of a fork replaces this.
    REDIS_PRODUCT: &product product=redis
    REDIS_FUNCTIONS: &functions |
      set -f
      eval "$REDIS_PRODUCT"

      fail() {
        printf '%s\n' "$1" >&2
        exit "${2:-1}"
      }

      # note_setting NAME VALUE. In a script, the value may have quotes, or be a variable.
      note_setting() {
        value=${2%;}
        value=${value#[\"\']}
        value=${value%[\"\']}
        case $value in
          \$*) value=$(printenv "$(echo "$value" | tr -d '{$}')" || printf %s "$value") ;;
        esac
        case $1 in
          port | tls-port) [ "$value" = 0 ] || own_port=$value ;;
          requirepass) own_password=$value ;;
        esac
      }

      read_configuration() {
        [ -r "$1" ] || return 0
        while read -r setting value; do
          note_setting "$setting" "$value"
        done <<END
      $(sed -nE 's/\r//; /^ *(port|tls-port|requirepass) / p' "$1")
      END
      }

      # The server overwrites its own command line, so this reads the container's.
      read_command() {
        previous=''
        for word in $HAYWIRE_CONTAINER_COMMAND; do
          case "$previous $word" in
            *' --'*) ;;
            --port\ * | --tls-port\ * | --requirepass\ *) note_setting "${previous#--}" "$word" ;;
            *-server\ * | *.conf) read_configuration "$word" ;;
          esac
          previous=$word
        done
      }

      read_command
      password=${REDISCLI_AUTH:-${REDIS_PASSWORD:-${REDIS_PASSWORD_FILE:+$(cat "$REDIS_PASSWORD_FILE")}}}
      password=${password:-$own_password}
      port=${REDIS_PORT_NUMBER:-${own_port:-6379}}
      read -r last_sentinel last_name last_ports <<END
      $HAYWIRE_MEMO
      END
      sentinel_ports=${REDIS_SENTINEL_PORT_NUMBER:-${last_ports:-26379}}
      sentinel_port=${sentinel_ports%% *}

      # cli SECONDS HOST PORT [WORD...] sends the words, or else the commands on its input. SECONDS may be empty.
      cli() (exec_cli "$@")

      exec_cli() {
        seconds=$1 host=${2#\[} number=$3
        shift 3
        [ -z "$password" ] || export REDISCLI_AUTH="$password"
        set -- "$product-cli" -h "${host%]}" -p "$number" \
          ${REDIS_USERNAME:+--user "$REDIS_USERNAME"} ${REDIS_TLS_CA_FILE:+--tls --cacert "$REDIS_TLS_CA_FILE"} \
          ${REDIS_TLS_CERT_FILE:+--cert "$REDIS_TLS_CERT_FILE" --key "$REDIS_TLS_KEY_FILE"} "$@"
        [ -n "$seconds" ] || exec "$@"
        # A pod without a sidecar has this script, because each call of BusyBox's timeout would leave a zombie there.
        [ -z "$HAYWIRE_TIMEOUT" ] || exec sh -c "$HAYWIRE_TIMEOUT" sh KILL "$seconds" "$@"
        exec timeout "$seconds" "$@"
      }

      on_node() {
        cli '' "$HAYWIRE_ADDRESS" "$port" -e "$@"
      }

      # Sets $replication. A server that does not run has no role. After any other error, its role is unknown.
      read_replication() {
        replication=$(on_node info replication 2>&1)
        case $replication in
          *role:*) ;;
          *'Connection refused'*) fail "$replication" ;;
          *NOAUTH*) fail "$replication Set REDIS_PASSWORD in onNodes.env" 125 ;;
          *) fail "$replication" 125 ;;
        esac
      }

      print_upstream() {
        read_replication
        case $replication in
          *master_link_status:up*) echo "$replication" | sed -n 's/\r//; s/^master_host:// p' ;;
        esac
      }

      # INFO does not show the minimum. If CONFIG is disabled, one replica counts as enough.
      has_enough_replicas() {
        good=${replication#*min_slaves_good_slaves:}
        needed=$("$1" config get min-replicas-to-write 2>/dev/null) || return 0
        needed=${needed##*[!0-9]}
        [ "${good%%[!0-9]*}" -ge "${needed:-1}" ]
      }

      # accepts_writes [on_node | on_same_master] judges $replication.
      accepts_writes() {
        case $replication in
          *min_slaves_good_slaves:0* | *LOADING*) return 1 ;;
          *role:master*min_slaves_good_slaves:*) [ $# = 0 ] || has_enough_replicas "$1" ;;
          *role:master*) return 0 ;;
          *) return 1 ;;
        esac
      }

      # Each argument is a command. On its input, the client goes on if the Sentinel needs no password.
      on_sentinel() {
        printf '%s\n' "$@" |
          password=${REDIS_SENTINEL_PASSWORD:-$password} cli "${patience:-4}" "$sentinel" "$sentinel_port" 2>/dev/null
      }

      # split_server HOST[:PORT] sets $server_host and $server_port.
      split_server() {
        case ${1##*]} in
          *:*:*) server_host=$1 server_port=$port ;;
          *:*) server_host=${1%:*} server_port=${1##*:} ;;
          *) server_host=$1 server_port=$port ;;
        esac
      }

      # sentinels_watching SERVER prints their addresses.
      sentinels_watching() {
        split_server "$1"
        cli 4 "$server_host" "$server_port" client list |
          sed -nE 's/.* addr=\[?([^] ]*)\]?:[0-9]+ .* name=sentinel-\S*-cmd .*/\1/p'
      }

      # announced_ports SERVER. Each Sentinel announces itself on every server, every 2 s.
      announced_ports() {
        split_server "$1"
        cli 2.5 "$server_host" "$server_port" subscribe __sentinel__:hello | cut -sd , -f 2 | sort -u | xargs -r
      }

      refuse_cluster_mode() {
        case $(on_node info cluster 2>&1) in
          *cluster_enabled:1*) fail 'cluster mode has no Sentinel: write "extends: redis-cluster"' ;;
        esac
      }

      # ask_sentinel HOST prints a line for take_answer. One without quorum fails, because it knows nothing new.
      ask_sentinel() {
        sentinel=$1
        for sentinel_port in $sentinel_ports; do
          name=${REDIS_MASTER_SET:-$last_name}
          if [ -z "$name" ]; then
            said=$(on_sentinel 'info sentinel')
            case $said in
              *master1:*) echo several && return ;;
              *master0:*) name=${said#*master0:name=} ;;
              *) continue ;;
            esac
            name=${name%%,*}
          fi
          # shellcheck disable=SC2046 # HOST PORT OK NUMBER usable Sentinels
          set -- $(on_sentinel "sentinel get-master-addr-by-name $name" "sentinel ckquorum $name")
          [ "$3" = OK ] && echo "$sentinel $sentinel_port $name $1 $2 $4" && return
        done
        return 1
      }

      # ask_sentinels_of SERVER. A Sentinel runs beside the server, or is among its clients.
      ask_sentinels_of() {
        split_server "$1"
        ask_sentinel "$server_host" && return
        for other in $(sentinels_watching "$1"); do
          ask_sentinel "$other" &
        done
      }

      take_answer() {
        [ "$1" != several ] || fail 'Sentinel has several masters; set REDIS_MASTER_SET'
        read -r sentinel sentinel_port name master master_port usable <<END
      $1
      END
        [ -n "$1" ]
      }

      try_sentinel() {
        take_answer "$(ask_sentinel "$1")"
      }

      # first_answer FUNCTION LIST asks all at once, so that a lost host delays nothing. The calls that still wait for
      # one must not keep the command's error output open.
      first_answer() (
        exec 2>/dev/null
        for place in $2; do
          "$1" "$place" &
        done | head -n 1
      )

      # try_sentinels SERVERS
      try_sentinels() {
        take_answer "$(first_answer ask_sentinel "$HAYWIRE_WITNESSES")" ||
          take_answer "$(first_answer ask_sentinels_of "$1")"
      }

      # Asking all Sentinels takes up to 25 processes, which is too much for each write.
      try_last_sentinel() {
        [ -n "$last_name" ] || return
        take_answer "$(patience=0.5 ask_sentinel "$last_sentinel")"
      }

      # find_sentinel SERVER... sets the variables of take_answer.
      find_sentinel() {
        try_last_sentinel && return
        if ! try_sentinels "$*"; then
          last_name=''
          [ -n "${HAYWIRE_MEMO+set}" ] || refuse_cluster_mode
          sentinel_ports=$(first_answer announced_ports "$*")
          try_sentinels "$*" ||
            fail "No Sentinel with quorum names a master${REDIS_MASTER_SET:+ for REDIS_MASTER_SET=$REDIS_MASTER_SET}"
        fi
        [ -z "${HAYWIRE_MEMO+set}" ] || echo "HAYWIRE_MEMO=$sentinel $name $sentinel_ports" >&2
      }

      require_all_sentinels() {
        others=$(on_sentinel "sentinel master $name" | sed -n '/^num-other-sentinels$/ { n; p; }')
        [ -n "$others" ] || fail 'the Sentinel gave no answer' 125
        [ "$usable" -gt "$others" ] || fail 'a Sentinel is down'
      }

      find_master() {
        servers=$HAYWIRE_SERVERS
        if [ -n "$REDIS_PORT_NUMBER" ] || [ -z "$servers" ]; then
          servers=$HAYWIRE_ADDRESSES
        fi
        find_sentinel "$servers"
      }

      on_master() {
        find_master
        cli 4 "$master" "$master_port" -e "$@"
      }

      # After find_master or `on_master ping`, this may take as long as it needs.
      on_same_master() {
        cli '' "$master" "$master_port" -e "$@"
      }

      # try_proxy HOST:PORT exits 0 if it leads to a master, 1 if it does not, and 2 if it cannot say, like a Sentinel.
      try_proxy() {
        split_server "$1"
        replication=$(cli 3 "$server_host" "$server_port" info replication 2>&1)
        case $?:$replication in
          *role:*) accepts_writes ;;
          0:* | *'Protocol error'*) return 2 ;;
          124:*) return 1 ;;
          # twemproxy closes the connection at INFO.
          *) if cli 1 "$server_host" "$server_port" ping >/dev/null 2>&1; then return 2; else return 1; fi ;;
        esac
      }

      # The first that reaches a server decides, because a later one may be for reads, and reach the master by chance.
      # The Service of a chart leads to the replicas too, by design.
      require_proxy_to_master() {
        [ -z "$KUBERNETES_SERVICE_HOST" ] || : "${REDIS_PROXIES:=none}"
        [ "$REDIS_PROXIES" != none ] || return 0
        wrong=''
        for proxy in ${REDIS_PROXIES:-$HAYWIRE_ENDPOINTS}; do
          try_proxy "$proxy" && return
          [ $? = 2 ] || wrong=$proxy
          case $replication in *role:*) break ;; esac
        done
        [ -z "$wrong" ] || fail "$wrong leads to no master. Set REDIS_PROXIES to the proxy for writes, or to none"
      }

      probe_master() {
        find_master
        replication=$(printf 'dbsize\ninfo replication\n' | on_same_master) || exit
        case $replication in
          *role:*) accepts_writes on_same_master || fail 'the master that Sentinel names accepts no writes' ;;
          *) fail "$replication" ;;
        esac
        require_proxy_to_master
        echo served
      }

      # commands_to_store KEY VALUE [OPTIONS]. By default they wait for no replica, like a stock client.
      commands_to_store() {
        value='' rest=$2 newline='
      '
        while plain=${rest%%[\\\""$newline"]*} && [ "$plain" != "$rest" ]; do
          rest=${rest#"$plain"}
          special=${rest%"${rest#?}"} rest=${rest#?}
          [ "$special" != "$newline" ] || special=n
          value=$value$plain\\$special
        done
        printf 'set %s "%s" %s\nwait %s 1000\n' "$1" "$value$rest" "$3" "${REDIS_WAIT_REPLICAS:-0}"
      }

      is_acknowledged() {
        [ "$1" = OK ] && [ "$2" -ge "${REDIS_WAIT_REPLICAS:-0}" ]
      }

      store() {
        # shellcheck disable=SC2046 # one word for each answer
        set -- $(commands_to_store "$@" | on_master)
        echo "$*"
        is_acknowledged "$@"
      }

      # These take on_node, on_master or on_same_master.
      names() {
        "$1" --scan --pattern "${HAYWIRE_PREFIX:?}*"
      }

      records() {
        keys=$(names "$1") || return
        # shellcheck disable=SC2046 # one word for each key
        "$1" eval "local lines = {}
          for index, key in ipairs(ARGV) do lines[index] = key .. ' ' .. redis.call('get', key) end
          return lines" 0 $(echo "$keys" | sort -u)
      }

      switch_over() {
        find_sentinel "$HAYWIRE_ADDRESS"
        said=$(on_sentinel "sentinel failover $name")
        [ "$said" = OK ] || fail "Sentinel answered: $said"
      }
  isPrimary: eval "$REDIS_FUNCTIONS"; read_replication; accepts_writes on_node
  healthCheck: |
    eval "$REDIS_FUNCTIONS"
    read_replication
    case $replication in
      *master_link_status:up*) ;;
      # After a partition, a deposed master lists its former replicas until those connections time out. Without
      # min-replicas-to-write it passes here, but counts as a second primary.
      *role:master*state=online*) accepts_writes on_node || fail 'too few replicas follow this master' ;;
      *) fail 'the server does not replicate' ;;
    esac
    find_sentinel "$HAYWIRE_ADDRESS"
    require_all_sentinels
    watching=$(sentinels_watching "$HAYWIRE_ADDRESS" | wc -l)
    [ "$watching" -ge "$usable" ] || fail 'a Sentinel does not watch this server'
  replicatesFrom: eval "$REDIS_FUNCTIONS"; print_upstream
  readContent: eval "$REDIS_FUNCTIONS"; records on_node
  services: [redis-server]
  logs:
    units: [redis-server.service, redis.service, redis-sentinel.service]
    files: [/var/log/redis/*.log]
    failOn: BUG REPORT START
onWitnesses:
  recognize: sentinel([-_.]?(node)?[-_.]?\d+|[-_.][a-z]|\.sh|\.conf)?($|[ :@])
  # A Sentinel's process title shows its port.
  healthCheck: |
    eval "$REDIS_FUNCTIONS"
    in_title=$(pgrep -af '\[sentinel]' | sed -nE 's/.*:([0-9]+) \[sentinel].*/\1/p')
    sentinel_ports=${REDIS_SENTINEL_PORT_NUMBER:-${in_title:-26379}}
    try_sentinel "$HAYWIRE_ADDRESS" ||
      fail 'this Sentinel is down, has no quorum, or needs REDIS_SENTINEL_PASSWORD'
    require_all_sentinels
voters: witnesses
clientCommands:
  inImage: true
  env:
    REDIS_PRODUCT: *product
    REDIS_FUNCTIONS: *functions
    REDIS_REQUESTS: |
      # A server that needs no password rejects the login, and serves the client anyway.
      read_reply() {
        while read -r reply; do
          case $reply in '' | *'AUTH failed'*) ;; *) return 0 ;; esac
        done
        return 1
      }

      # Reads the replies to commands_to_store.
      read_acknowledgement() {
        copies=''
        read_reply && [ "$reply" = OK ] && read -r copies && is_acknowledged OK "$copies"
      }

      # stay_running MARK FUNCTION serves all further requests, unless the target has its own REDIS_FUNCTIONS.
      stay_running() {
        [ -n "$1" ] && command -v exec_cli >/dev/null || return 0
        while echo "$1" && read -r HAYWIRE_NAME HAYWIRE_CONTENT; do
          "$2" || return
        done
      }

      # start_clients HOST PORT. That server's client gets descriptors 4 and 5, and the Sentinel's, if any, 6 and 7.
      start_clients() {
        pipes=$(mktemp -d 2>/dev/null) && mkfifo "$pipes/4" "$pipes/5" "$pipes/6" "$pipes/7" || return
        exec_cli '' "$1" "$2" <"$pipes/4" >"$pipes/5" 2>&1 &
        clients=$! carriage_return=$(printf '\r')
        exec 4>"$pipes/4" 5<"$pipes/5"
        if [ -n "$sentinel" ]; then
          password=${REDIS_SENTINEL_PASSWORD:-$password} \
            exec_cli '' "$sentinel" "$sentinel_port" <"$pipes/6" >"$pipes/7" 2>/dev/null &
          clients="$clients $!"
          exec 6>"$pipes/6" 7<"$pipes/7"
        fi
        rm -r "$pipes"
      }

      print_connect() {
        host=${1#\[}
        echo "connect ${host%]} $2"
      }

      stop_clients() {
        for client in $clients; do kill -KILL "$client" 2>/dev/null; done
        clients=''
      }

      # Like a new client, it asks the Sentinel and logs in for each request. It fails if that Sentinel cannot say.
      reconnect() {
        [ -n "$clients" ] || { find_master && start_clients "$master" "$master_port"; } || return
        print_connect "$sentinel" "$sentinel_port" >&6
        printf '%s\n' "sentinel get-master-addr-by-name $name" "sentinel ckquorum $name" >&6
        # shellcheck disable=SC2046 # HOST PORT OK
        set -- $(timeout 0.5 head -n 3 <&7)
        [ "$3" = OK ] && print_connect "$1" "$2" >&4 && return
        stop_clients
        last_name=''
        return 1
      }

      store_again() {
        if reconnect; then
          commands_to_store "$HAYWIRE_NAME" "$HAYWIRE_CONTENT" >&4
          read_acknowledgement <&5 || fail "$reply $copies"
        else
          store "$HAYWIRE_NAME" "$HAYWIRE_CONTENT"
        fi
      }

      # Like a setting, an error is two lines, so the replies stay in step.
      ask_for_setting() {
        echo "$*" >&4
        read_reply <&5 && read -r value <&5 && [ "$reply" = "$3" ] && echo "$value"
      }

      # Only the lines of INFO end in a carriage return.
      still_serves() {
        printf 'info replication\ndbsize\n' >&4
        replication=''
        while read_reply <&5 && [ "$reply" != "${reply%"$carriage_return"}" ]; do
          replication=$replication$reply
        done
        case $reply in '' | *[!0-9]*) return 1 ;; esac
        accepts_writes ask_for_setting
      }

      # Any doubt is left to the full probe.
      probe_again() {
        if reconnect && still_serves; then
          require_proxy_to_master
          echo served
        else
          stop_clients
          probe_master
        fi
      }
  write: |
    eval "$REDIS_FUNCTIONS"; eval "$REDIS_REQUESTS"
    store "$HAYWIRE_NAME" "$HAYWIRE_CONTENT" && stay_running "$HAYWIRE_DONE" store_again
  # After an error, the client goes on with the next command. So each record has three answers, or else an error.
  writeEach: |
    eval "$REDIS_FUNCTIONS"; eval "$REDIS_REQUESTS"
    send_records() {
      while read -r key content; do
        commands_to_store "$key" "$content"
        echo "echo $key"
      done
    }
    print_acknowledged() {
      while read_acknowledgement && read -r key; do
        echo "$key"
      done
      echo "not acknowledged: $reply $copies"
    }
    on_master ping >/dev/null || exit
    send_records | on_same_master 2>&1 | print_acknowledged
  refused: READONLY|NOREPLICAS|No Sentinel
  read: eval "$REDIS_FUNCTIONS"; on_master ping >/dev/null && names on_same_master
  readContent: eval "$REDIS_FUNCTIONS"; on_master ping >/dev/null && records on_same_master
  remove: |
    eval "$REDIS_FUNCTIONS"
    on_master ping >/dev/null || exit
    keys=$(names on_same_master) || exit
    # shellcheck disable=SC2086 # one word for each key
    [ -z "$keys" ] || on_same_master del $keys
faults:
  # Sentinel chooses the new master.
  switchover: { do: 'eval "$REDIS_FUNCTIONS"; switch_over' }
guarantees: [no-automatic-failback]
dataDirectories: [/data, /bitnami/redis/data]
# During an outage, each write starts its own clients. At a higher rate, they queue up on two busy cores.
workload: { perSecond: 2, cleanUp: remove }
limits:
  # Sentinel suspects a master after 30 s (down-after-milliseconds). A vote, a promotion and a 10 s refresh follow.
  outage: 60s
  leaderOverlap: 0s
dependentKeys:
  - key: endpoints.master
    reliesOn: onNodes.healthCheck
    orMatching: find_sentinel
    or: &client { with: workload, reliesOn: clientCommands.write, orMatching: REDIS_FUNCTIONS }
  - key: endpoints.master
    nodesAre: [containers, pods]
    with: clientCommands.inImage
    or: *client
    why: 'if the test host has the client program, add `endpoints: { master: { expect: served } }`'
  - key: onWitnesses.healthCheck
    reliesOn: onNodes.healthCheck
    orMatching: find_sentinel
    witnessNames: sentinel
    id: health/witnesses
    why: they may not be Sentinels that the preset can ask; set `onWitnesses.healthCheck`
