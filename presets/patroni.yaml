# PostgreSQL with Patroni. docs/clusters/presets.md says what it needs, and how to give it credentials.
extends: postgres
recognize: patroni|spilo
onNodes:
  env:
    SQL_LOGIN: &login |
      : "${PGUSER:=$PATRONI_SUPERUSER_USERNAME}" "${PGPASSWORD:=$PATRONI_SUPERUSER_PASSWORD}"
      : "${PGUSER:=$PGUSER_SUPERUSER}" "${PGPASSWORD:=$PGPASSWORD_SUPERUSER}" # Spilo
      case $PATRONI_POSTGRESQL_LISTEN in *:*) : "${PGPORT:=${PATRONI_POSTGRESQL_LISTEN##*:}}" ;; esac
    # api PATH [OPTION...] asks the node's own Patroni, whose certificate need not name its address. curl exits 35 if
    # the server has no TLS. The login stays off the command line.
    API_FUNCTIONS: |
      api() {
        listen=${PATRONI_RESTAPI_LISTEN:-:8008} path=$1
        shift
        case $HAYWIRE_ADDRESS in *:*) host="[$HAYWIRE_ADDRESS]" ;; *) host=$HAYWIRE_ADDRESS ;; esac
        for scheme in https http; do
          api_login | curl -sfk -K - --noproxy '*' ${PATRONI_CTL_CERTFILE:+--cert "$PATRONI_CTL_CERTFILE"} \
            ${PATRONI_CTL_KEYFILE:+--key "$PATRONI_CTL_KEYFILE"} "$@" "$scheme://$host:${listen##*:}/$path" &&
            return
          code=$?
          [ $code = 35 ] || break
        done
        return $code
      }
      api_login() {
        [ -z "$PATRONI_RESTAPI_USERNAME" ] ||
          printf '%s:%s\n' "$PATRONI_RESTAPI_USERNAME" "$PATRONI_RESTAPI_PASSWORD" |
          sed 's/[\\"]/\\&/g; s/.*/user = "&"/'
      }
      members() { tr '{' '\n' | grep '^"name": .*"role": '; }
      fail() { echo "$1" >&2; exit 1; }
  # In synchronous mode, Patroni fails over only to a synchronous standby.
  healthCheck: |
    eval "$API_FUNCTIONS"
    said=$(api '{health,cluster,config}' --fail-early) || fail "Patroni or PostgreSQL is not ready (curl exited $?)"
    all=$(printf %s "$said" | members)
    case $all in *'"role": "leader"'*) ;; *) fail 'there is no leader' ;; esac
    if echo "$all" | grep -qvE '"state": "(running|streaming)"'; then fail 'a member is not running'; fi
    [ "$(printf %s "$said" | grep -oE '"timeline": [0-9]+' | sort -u | wc -l)" = 1 ] || fail 'the timelines differ'
    case $all in *'"role": "sync_standby"'* | *'"role": "quorum_standby"'*) exit 0 ;; esac
    if printf %s "$said" | grep -qiE '"synchronous_mode": "?(true|on|quorum)'; then
      case $all in *'"role": "replica"'*) fail 'there is no synchronous standby' ;; esac
    fi
  logs: { units: [patroni.service] }
clientCommands: { env: { SQL_LOGIN: *login } }
faults:
  switchover:
    # Patroni answers 412 if the candidate is not eligible, such as an asynchronous standby. It then chooses by itself.
    do: |
      eval "$API_FUNCTIONS"
      member() { api cluster | members | grep -F -m 1 "$@" | cut -d '"' -f 4; }
      switch() { api switchover -o /dev/null -w '\n%{http_code}' -d "{\"leader\": \"$leader\"$1}" | tail -n 1; }
      leader=$(member '"role": "leader"')
      candidate=$(member -e "\"$HAYWIRE_CANDIDATE\"" -e "\"$HAYWIRE_CANDIDATE_ADDRESS\"")
      status=$(switch "${candidate:+, \"candidate\": \"$candidate\"}")
      [ "$status" != 412 ] || status=$(switch)
      [ "$status" = 200 ] || fail "Patroni answered the switchover with status $status"
onWitnesses:
  recognize: (etcd|zookeeper|consul)([-_.]?(node|server)?[-_.]?\d*|[-_.][a-z])($|[ :@])
voters: witnesses
lockServicePorts: [2181, 2379, 8500] # ZooKeeper, etcd, Consul
guarantees: [no-automatic-failback, no-record-stored-twice, records-keep-their-order]
dataDirectories:
  [/home/postgres/pgdata, /home/postgres/pgroot, /home/postgres/data, /var/lib/postgresql, /var/lib/postgresql/data]
# If the synchronous standby is lost, writes stall until Patroni has chosen another.
limits: { writeStall: 90s, leaderOverlap: 0s }
