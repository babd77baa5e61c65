# NATS with JetStream. docs/clusters/presets.md says what it needs, and how to give it credentials.
system: generic
recognize: (^|/)nats(-server)?($|[ :@])
endpoints:
  # A server sends its greeting before TLS and the login.
  nats: { url: 'tcp://NODE:4222', expect: '"jetstream":true' }
  # Servers also greet while there is no leader. The monitoring pages need no login, but may be open only on the node.
  leader: { command: 'eval "$NATS_FUNCTIONS"; look; leads && hears_majority', onAnyNode: true }
onNodes:
  env:
    # The primary leads the stream $NATS_STREAM, or else that of the test data, or else JetStream's meta group.
    NATS_FUNCTIONS: |
      fail() {
        echo "$1" >&2
        exit "${2:-1}"
      }
      # port_of SHORT LONG DEFAULT sets $port to the value of that option in the container's command.
      port_of() {
        port=$3 previous=
        for word in $HAYWIRE_CONTAINER_COMMAND; do
          case $previous=$word in
            *-"$1"=[0-9]* | *-"$2"=[0-9]*) port=${word#*=} ;;
          esac
          previous=${word##*=}
        done
      }
      port_of m http_port 8222
      monitor=${NATS_MONITOR_URL:-http://127.0.0.1:$port}
      page() {
        curl -sfk --noproxy '*' "$monitor/$1"
      }

      # curl exits 7 if nothing listens. A server opens its monitoring port first, and closes it last.
      cannot_connect=7
      takes_clients() {
        port_of p port 4222
        curl -s -m 1 --noproxy '*' "http://127.0.0.1:$port" >/dev/null
        [ $? != $cannot_connect ]
      }
      no_monitor="NATS has no monitoring port at $monitor. Start it with -m 8222, or set onNodes.env.NATS_MONITOR_URL"
      # Sets $said. A server that does not run means no, and any other error means unknown.
      read_pages() {
        said=$(page "$1") && return
        code=$?
        [ $code = $cannot_connect ] || fail "cannot read $monitor: curl exited $code" 125
        takes_clients || fail 'the server is not running'
        fail "$no_monitor" 125
      }

      # The nodes may have no jq.
      text_of() {
        rest=${2#*\""$1"\":*\"}
        [ "$rest" = "$2" ] || printf %s "${rest%%\"*}"
      }
      group_at() {
        printf %s "$said" | tr -d ' \n' | grep -oE "$1"':\{[^]}]*(\},\{[^]}]*)*'
      }
      count_in_group() {
        printf %s "$group" | grep -oE "$1" | wc -l
      }
      # Sets $group and $leader to this server's view of the Raft group, and $me to its name.
      look() {
        stream=$NATS_STREAM
        # A stream has at most five replicas, and a server without one cannot tell that it exists.
        # shellcheck disable=SC2086 # counts the nodes
        set -- $HAYWIRE_NODES
        if [ -z "$stream" ] && [ -n "$HAYWIRE_WORKLOAD" ] && [ $# -le 5 ]; then stream=HAYWIRE; fi
        read_pages "{varz,jsz${stream:+?accounts=true&streams=true}}"
        me=$(text_of server_name "$said")
        [ -n "$me" ] || fail "$monitor/varz names no server" 125
        group=$(group_at '"name":"'"$stream"'",("created":"[^"]*",)?"cluster"') || :
        [ -n "$group$NATS_STREAM" ] || group=$(group_at '"meta_cluster"') || :
        leader=$(text_of leader "$group")
        # A server that has just started calls itself the leader, without replicas, until it has joined the group.
        if leads && ! group_has '"replicas"'; then leader=; fi
      }
      group_has() {
        [ "${group#*"$1"}" != "$group" ]
      }
      leads() {
        [ "$leader" = "$me" ]
      }
      # A partitioned leader keeps its title for up to 20 s. Replicas answer its heartbeat every second, and `active`
      # is the age of the last answer in nanoseconds.
      hears_majority() {
        replicas=$(count_in_group '"active":')
        heard_within_2s=$(count_in_group '"active":(1[0-9]{9}|[1-9][0-9]{0,8})([^0-9]|$)')
        [ $((2 * (heard_within_2s + 1))) -gt $((replicas + 1)) ] || fail 'the leader hears no majority'
      }
  isPrimary: eval "$NATS_FUNCTIONS"; look; leads
  # Only the leader knows whether the replicas are current. A server need not have a replica of the stream.
  healthCheck: |
    eval "$NATS_FUNCTIONS"
    look
    if [ -n "$group" ] && [ -z "$leader" ]; then fail 'there is no leader'; fi
    if leads && group_has '"current":false'; then fail 'a replica is not current'; fi
    page healthz || fail '/healthz reports an error'
  services: [nats-server]
  logs:
    units: [nats-server.service, nats.service]
    files: [/var/log/nats/*.log, /var/log/nats-server.log]
    failOn: 'panic:'
checks:
  monitoring-port:
    when: precondition
    command: |
      set +e
      eval "$NATS_FUNCTIONS"
      page varz >/dev/null
      if [ $? = $cannot_connect ] && takes_clients; then fail "$no_monitor"; fi
clientCommands: { inImage: true }
guarantees: [no-primary-without-quorum, no-record-stored-twice, records-keep-their-order]
dataDirectories: [/data, /var/lib/nats]
workload: { module: clients/nats.mjs, perSecond: 5, connections: 12, cleanUp: remove }
limits:
  # A leader without quorum steps down within 20 s, and an election takes up to 9 s.
  outage: 30s
  # A leader checks every 10 s whether it has been without quorum for 10 s.
  writeStall: 30s
  demotion: 22s
  leaderOverlap: 20s
dependentKeys:
  - key: checks.monitoring-port
    reliesOn: [onNodes.isPrimary, onNodes.healthCheck]
    orMatching: NATS_FUNCTIONS
    silent: true
