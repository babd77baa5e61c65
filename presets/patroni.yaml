# PostgreSQL with Patroni. docs/clusters/presets.md says what it needs, and how to give it credentials.
extends: postgres
recognize: patroni|spilo
onNodes:
  env:
    SQL_LOGIN: &login |
      : "${PGUSER:=$PATRONI_SUPERUSER_USERNAME}" "${PGPASSWORD:=$PATRONI_SUPERUSER_PASSWORD}"
      : "${PGUSER:=$PGUSER_SUPERUSER}" "${PGPASSWORD:=$PGPASSWORD_SUPERUSER}" # Spilo
      case $PATRONI_POSTGRESQL_LISTEN in *:*) : "${PGPORT:=${PATRONI_POSTGRESQL_LISTEN##*:}}" ;; esac
    # `dependentKeys` says when these two are left out.
    NODES_USE_SQL: 'yes'
    NODES_USE_API: 'yes'
    # api PATH [OPTION...] asks the node's own Patroni, whose certificate need not name its address. curl exits 35 if
    # the server has no TLS. The login stays off the command line.
    API_FUNCTIONS: |
      fail() { echo "$1" >&2; exit 1; }

      api() {
        listen=${PATRONI_RESTAPI_LISTEN:-:8008} path=$1
        shift
        case $HAYWIRE_ADDRESS in
          *:*) host="[$HAYWIRE_ADDRESS]" ;;
          *) host=$HAYWIRE_ADDRESS ;;
        esac
        for scheme in https http; do
          api_login | curl -sfk -K - --noproxy '*' ${PATRONI_CTL_CERTFILE:+--cert "$PATRONI_CTL_CERTFILE"} \
            ${PATRONI_CTL_KEYFILE:+--key "$PATRONI_CTL_KEYFILE"} "$@" "$scheme://$host:${listen##*:}/$path" &&
            return
          code=$?
          [ "$code" != 45 ] || echo "$HAYWIRE_ADDRESS is no address of this node, so it does not get the password" >&2
          [ "$code" = 35 ] || break
        done
        return "$code"
      }

      # Only a change needs the login. Its connection must start from the address that it goes to, so it stays on this
      # machine. curl exits 45 otherwise.
      api_login() {
        [ "$path" = switchover ] && [ -n "$PATRONI_RESTAPI_USERNAME" ] || return 0
        echo "interface = \"host!$HAYWIRE_ADDRESS\""
        printf '%s:%s\n' "$PATRONI_RESTAPI_USERNAME" "$PATRONI_RESTAPI_PASSWORD" |
          sed 's/[\\"]/\\&/g; s/.*/user = "&"/'
      }

      # Turns the answer of /cluster into a line for each member.
      members() { tr '{' '\n' | grep '^"name": .*"role": '; }
  healthCheck: |
    eval "$API_FUNCTIONS"
    has_member() { [ "${all#*\"role\": \""$1"\"}" != "$all" ]; }
    has_stopped_member() { echo "$all" | grep -qvE '"state": "(running|streaming)"'; }
    count_timelines() { printf %s "$said" | grep -oE '"timeline": [0-9]+' | sort -u | wc -l; }
    is_synchronous() { printf %s "$said" | grep -qiE '"synchronous_mode": "?(true|on|quorum)'; }

    said=$(api '{health,cluster,config}' --fail-early) || fail "Patroni or PostgreSQL is not ready (curl exited $?)"
    all=$(printf %s "$said" | members)
    has_member leader || fail 'there is no leader'
    if has_stopped_member; then fail 'a member is not running'; fi
    [ "$(count_timelines)" = 1 ] || fail 'the timelines differ'
    # In synchronous mode, Patroni fails over only to a synchronous standby.
    if has_member replica && is_synchronous; then
      has_member sync_standby || has_member quorum_standby || fail 'there is no synchronous standby'
    fi
    # Patroni keeps its own connection, so it does not notice that new logins hang or are refused.
    eval "$SQL_FUNCTIONS"
    knows_login() { [ -n "$PGPASSWORD$PGPASSFILE$PGSERVICE" ] && command -v psql >/dev/null; }
    if [ -n "$NODES_USE_SQL" ] || knows_login; then echo 'select' | on_node || exit 1; fi
  logs:
    units: [patroni.service]
    files:
      - /var/lib/postgresql/data/log/*.log
      - /var/lib/pgsql/data/log/*.log
      - /var/lib/pgsql/*/data/log/*.log
      - /home/postgres/pgdata/pgroot/pg_log/*.csv # Spilo
      - /pgdata/pg*/log/*.log # Crunchy
checks:
  patroni-may-fail-over:
    when: precondition
    command: |
      eval "$API_FUNCTIONS"
      count() { printf %s "$said" | { grep -oE "$1" || :; } | wc -l; }

      said=$(api cluster --show-error) || [ -z "$NODES_USE_API" ] || exit 125
      [ "$(count '"pause": true')" = 0 ] || fail 'Patroni is paused, so it would not fail over. Run: patronictl resume'
      standby='"role": "(replica|sync_standby|quorum_standby)"'
      standbys=$(count "$standby")
      excluded=$(count "$standby"'[^}]*"tags": [^}]*("nofailover": true|"failover_priority": 0)')
      [ "$standbys" = 0 ] || [ "$excluded" -lt "$standbys" ] || fail "Patroni's tags let no standby take over"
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
limits:
  # The leader key expires after 30 s (ttl). A loop and a retry take 10 s each, and a proxy's checks about 15 s.
  outage: 90s
  # If the synchronous standby is lost, writes stall until Patroni has chosen another.
  writeStall: 90s
  leaderOverlap: 0s
dependentKeys:
  # The target may have replaced the health check because the API cannot be reached in this way.
  - key: onNodes.env.NODES_USE_API
    reliesOn: onNodes.healthCheck
    orMatching: API_FUNCTIONS
    id: precondition/pause-without-api
    why: a pause is found only if Patroni's API answers the preset
  - key: onNodes.env.NODES_USE_SQL
    if: { reliesOn: onNodes.healthCheck, orMatching: NODES_USE_SQL }
    reliesOn: [onNodes.isPrimary, onNodes.replicatesFrom, onNodes.readContent]
    orMatching: SQL_FUNCTIONS
    id: health/login-without-password
    why: no status command uses the preset's SQL login
