# etcd. docs/clusters/presets.md says what it needs, and how to give it credentials.
system: generic
recognize: (^|/)etcd($|[ :@])|^ETCD_INITIAL_CLUSTER$
endpoints:
  client: tcp://NODE:2379
  # This page reads through Raft, so it fails without a leader. It is a command because the scheme is not known here.
  health:
    command: eval "$ETCD_FUNCTIONS"; page health "$HAYWIRE_ADDRESS"
    json: $.health
    equals: true
    expect: '"true"' # Without this key, a target file that removes it would be refused.
onNodes:
  env:
    ETCD_FUNCTIONS: &functions |
      ca=${ETCDCTL_CACERT:-$ETCD_TRUSTED_CA_FILE}
      cert=${ETCDCTL_CERT:-$ETCD_CERT_FILE}
      key=${ETCDCTL_KEY:-$ETCD_KEY_FILE}

      # The variables for root are Bitnami's.
      login=
      if [ -n "$ETCDCTL_USER" ]; then
        login=$ETCDCTL_USER${ETCDCTL_PASSWORD:+:$ETCDCTL_PASSWORD}
      elif [ -n "$ETCD_ROOT_PASSWORD$ETCD_ROOT_PASSWORD_FILE" ]; then
        login=root:${ETCD_ROOT_PASSWORD:-$(cat "$ETCD_ROOT_PASSWORD_FILE")}
      fi

      urls=${ETCD_ADVERTISE_CLIENT_URLS:-${ETCDCTL_ENDPOINTS:-$ETCD_LISTEN_CLIENT_URLS}}
      urls=${urls%%,*}
      url=${urls%/}
      case $url in
        http:* | https:*) scheme=${url%%:*} ;;
        *) if [ -n "$ca$cert" ]; then scheme=https; else scheme=http; fi ;;
      esac
      case $url in
        *:[0-9]*) port=${url##*:} ;;
        *) port=2379 ;;
      esac

      url_of() {
        case $1 in
          *:*) echo "$scheme://[$1]:$port" ;;
          *) echo "$scheme://$1:$port" ;;
        esac
      }
      # page PATH [ADDRESS] needs no login. A member's certificate need not name its address.
      page() {
        curl -sSfgk --noproxy '*' ${source_address:+--interface "host!$source_address"} \
          ${cert:+--cert "$cert" --key "$key"} "$(url_of "${2:-$HAYWIRE_ADDRESS}")/$1"
      }
      # Only a connection that stays on this machine can start from the address that it goes to.
      is_local() (source_address=$HAYWIRE_ADDRESS && page version > /dev/null 2>&1)
      # etcdctl refuses an option that is also in a variable. The login stays off the command line.
      on_node() (
        unset ETCDCTL_ENDPOINTS ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY ETCDCTL_INSECURE_SKIP_TLS_VERIFY
        unset ETCDCTL_PASSWORD ETCDCTL_WRITE_OUT
        [ -z "$login" ] || export ETCDCTL_USER="$login"
        if [ "$scheme" = https ]; then
          set -- --insecure-transport=false ${cert:+--cert "$cert" --key "$key"} "$@"
          if [ -z "$login" ] || is_local; then
            set -- --insecure-skip-tls-verify "$@"
          else
            set -- ${ca:+--cacert "$ca"} "$@"
          fi
        fi
        etcdctl --endpoints "$(url_of "$HAYWIRE_ADDRESS")" "$@"
      )
  # curl exits 7 if nothing listens. After any other error, the role is unknown.
  isPrimary: |
    eval "$ETCD_FUNCTIONS"
    metrics=$(page metrics)
    [ $? != 7 ] || exit 1
    case $metrics in
      *'etcd_server_is_leader 1'*) exit 0 ;;
      *'etcd_server_is_leader 0'*) exit 1 ;;
      *) exit 125 ;;
    esac
  healthCheck: eval "$ETCD_FUNCTIONS"; page health
  readContent: |
    eval "$ETCD_FUNCTIONS"
    lines=$(on_node get --consistency=s --prefix -- "$HAYWIRE_PREFIX") || exit 1
    printf %s "$lines" | paste -d ' ' - -
  services: [etcd]
  logs:
    units: [etcd.service, etcd-member.service, snap.etcd.etcd.service]
    files: [/var/log/etcd.log, /var/log/etcd/*.log]
    failOn: 'panic:|found data inconsistency'
clientCommands: { inImage: true, env: { ETCD_FUNCTIONS: *functions } }
faults:
  switchover:
    do: |
      eval "$ETCD_FUNCTIONS"
      candidate=$(page metrics "$HAYWIRE_CANDIDATE_ADDRESS" | grep '^etcd_server_id{' | cut -d '"' -f 2)
      on_node move-leader "$candidate"
guarantees: [no-primary-without-quorum, no-automatic-failback, no-stale-reads, reads-are-durable, linearizable]
dataDirectories: [/var/lib/etcd, /etcd-data, /data, /bitnami/etcd]
workload: { module: clients/etcd.mjs, perSecond: 9, connections: 12, cleanUp: remove }
limits:
  # An election takes 1 to 2 s, and a request that went to the lost leader times out after 7 s.
  outage: 15s
  # A leader notices that it has lost quorum within two election timeouts, by default of 1 s each.
  leaderOverlap: 2s
