# NATS with JetStream. docs/clusters/presets.md says what it needs, and how to give it credentials.
system: generic
recognize: (^|/)nats(-server)?($|[ :@])
endpoints:
  # A server sends its greeting before TLS and the login.
  nats: { url: 'tcp://NODE:4222', expect: '"jetstream":true' }
onNodes:
  env:
    # The primary leads the stream $NATS_STREAM, or else that of the test data, or else JetStream's meta group.
    NATS_FUNCTIONS: |
      page() { curl -sSfk -m 3 --noproxy '*' "${NATS_MONITOR_URL:-http://127.0.0.1:8222}/$1"; }
      group_at() { printf %s "$said" | tr -d ' \n' | grep -oE "$1"':\{[^]}]*(\},\{[^]}]*)*'; }
      # Sets $group and $leader to this server's view of the Raft group, and $me to its name.
      look() {
        # A stream has at most five replicas, and a server without one cannot tell that it exists.
        set -- $HAYWIRE_NODES
        stream=$NATS_STREAM
        [ $# -gt 5 ] || : "${stream:=${HAYWIRE_WORKLOAD:+HAYWIRE}}"
        said=$(page "{varz,jsz${stream:+?accounts=true&streams=true}}") || exit 1
        me=${said#*'"server_name":'*\"} me=${me%%\"*} leader=
        group=$(group_at '"name":"'"$stream"'",("created":"[^"]*",)?"cluster"') ||
          { [ -z "$NATS_STREAM" ] && group=$(group_at '"meta_cluster"'); } || return 0
        case $group in *'"leader":"'*) leader=${group#*'"leader":"'} leader=${leader%%\"*} ;; esac
        # A server that has just started calls itself the leader, without replicas, until it has joined the group.
        case $group in *'"replicas"'*) ;; *) [ "$leader" != "$me" ] || leader= ;; esac
      }
      fail() { echo "$1" >&2; exit 1; }
  isPrimary: eval "$NATS_FUNCTIONS"; look; [ "$leader" = "$me" ]
  # Only the leader knows whether the replicas are current. A server need not have a replica of the stream.
  healthCheck: |
    eval "$NATS_FUNCTIONS"; look
    [ -z "$group" ] || [ -n "$leader" ] || fail 'there is no leader'
    case $group in *'"current":false'*) [ "$leader" != "$me" ] || fail 'a replica is not current' ;; esac
    page healthz
  services: [nats-server]
  logs: { units: [nats-server.service], failOn: 'panic:' }
clientCommands: { inImage: true }
guarantees: [no-primary-without-quorum, no-record-stored-twice, records-keep-their-order]
dataDirectories: [/data, /var/lib/nats]
workload: { module: clients/nats.mjs, perSecond: 5, connections: 12, cleanUp: remove }
# An election takes 4 to 9 s. A leader checks every 10 s whether it has been without quorum for 10 s.
limits: { writeStall: 30s, demotion: 22s, leaderOverlap: 20s }
