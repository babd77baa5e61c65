# etcd. docs/clusters/presets.md says what it needs, and how to give it credentials.
system: generic
recognize: (^|/)etcd($|[ :@])|^ETCD_INITIAL_CLUSTER$
endpoints:
  client: tcp://NODE:2379
  # A member accepts connections without a leader too. This is a command because the scheme is not known here.
  health: { command: 'eval "$ETCD_FUNCTIONS"; page health "$HAYWIRE_ADDRESS"', expect: '"true"' }
onNodes:
  env:
    ETCD_FUNCTIONS: &functions |
      ca=${ETCDCTL_CACERT:-$ETCD_TRUSTED_CA_FILE}
      cert=${ETCDCTL_CERT:-$ETCD_CERT_FILE} key=${ETCDCTL_KEY:-$ETCD_KEY_FILE}
      login=${ETCDCTL_USER:+$ETCDCTL_USER${ETCDCTL_PASSWORD:+:$ETCDCTL_PASSWORD}}
      : "${login:=${ETCD_ROOT_PASSWORD:+root:$ETCD_ROOT_PASSWORD}}"
      urls=${ETCD_ADVERTISE_CLIENT_URLS:-${ETCDCTL_ENDPOINTS:-$ETCD_LISTEN_CLIENT_URLS}}
      urls=${urls%%,*} scheme=http port=2379
      case $urls in http:*) ;; https:*) scheme=https ;; *) [ -z "$ca$cert" ] || scheme=https ;; esac
      case $urls in *:[0-9]*) port=${urls##*:} port=${port%/} ;; esac
      url_of() { case $1 in *:*) echo "$scheme://[$1]:$port" ;; *) echo "$scheme://$1:$port" ;; esac; }
      # page PATH [ADDRESS] needs no login. A member's certificate need not name its address.
      page() {
        curl -sSfgk --noproxy '*' ${cert:+--cert "$cert" --key "$key"} "$(url_of "${2:-$HAYWIRE_ADDRESS}")/$1"
      }
      # etcdctl refuses an option that is also in a variable. The login stays off the command line.
      on_node() (
        unset ETCDCTL_ENDPOINTS ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY ETCDCTL_INSECURE_SKIP_TLS_VERIFY
        unset ETCDCTL_PASSWORD ETCDCTL_WRITE_OUT
        [ -z "$login" ] || export ETCDCTL_USER="$login"
        [ $scheme = http ] ||
          set -- --insecure-transport=false --insecure-skip-tls-verify ${cert:+--cert "$cert" --key "$key"} "$@"
        etcdctl --endpoints "$(url_of "$HAYWIRE_ADDRESS")" "$@"
      )
  isPrimary: |
    eval "$ETCD_FUNCTIONS"; [ "$(page metrics | grep '^etcd_server_is_leader ')" = 'etcd_server_is_leader 1' ]
  healthCheck: eval "$ETCD_FUNCTIONS"; page health
  readContent: |
    eval "$ETCD_FUNCTIONS"
    lines=$(on_node get --consistency=s --prefix -- "$HAYWIRE_PREFIX") && printf %s "$lines" | paste -d ' ' - -
  services: [etcd]
  logs: { units: [etcd.service], failOn: 'panic:|found data inconsistency' }
clientCommands: { inImage: true, env: { ETCD_FUNCTIONS: *functions } }
faults:
  switchover:
    do: |
      eval "$ETCD_FUNCTIONS"
      on_node move-leader "$(page metrics "$HAYWIRE_CANDIDATE_ADDRESS" | grep '^etcd_server_id{' | cut -d '"' -f 2)"
guarantees: [no-primary-without-quorum, no-automatic-failback, no-stale-reads, reads-are-durable, linearizable]
dataDirectories: [/var/lib/etcd, /etcd-data, /data, /bitnami/etcd]
workload: { module: clients/etcd.mjs, perSecond: 9, connections: 12, cleanUp: remove }
# A leader notices that it has lost quorum within two election timeouts, by default of 1 s each.
limits: { leaderOverlap: 2s }
