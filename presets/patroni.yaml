# PostgreSQL with Patroni. docs/clusters/presets.md says what it needs, and how to give it credentials.
system: generic
recognize: patroni
endpoints:
  sql: tcp://NODE:5432
  # Standbys and proxies accept connections while there is no primary, so only a query shows the whole outage.
  query:
    command: eval "$SQL_FUNCTIONS"; echo "select 'served'" | on_primary
    expect: served
onNodes:
  env:
    # Each function runs the SQL on its input. psql quotes the variables.
    SQL_FUNCTIONS: &sql |
      : "${PGUSER:=${PATRONI_SUPERUSER_USERNAME:-postgres}}" "${PGPASSWORD:=$PATRONI_SUPERUSER_PASSWORD}"
      : "${PGDATABASE:=postgres}" "${PGCONNECT_TIMEOUT:=2}"
      case $PATRONI_POSTGRESQL_LISTEN in *:*) : "${PGPORT:=${PATRONI_POSTGRESQL_LISTEN##*:}}" ;; esac
      export PGUSER PGPASSWORD PGDATABASE PGCONNECT_TIMEOUT PGPORT
      sql() {
        psql -XwAtqF ' ' -v ON_ERROR_STOP=1 -v prefix="$HAYWIRE_PREFIX" -v name="$HAYWIRE_NAME" -f - "$@"
      }
      on_node() {
        PGCONNECT_TIMEOUT=0 sql -h "${PGHOST:-${PGPASSWORD:+127.0.0.1,$HAYWIRE_ADDRESS}}"
      }
      on_primary() {
        hosts=
        for host in ${HAYWIRE_ENDPOINTS:-${HAYWIRE_ADDRESSES:?}}; do
          case $host in \[*) ;; *:*:*) host="[$host]" ;; esac
          case $host in *]) host=$host:${PGPORT:-5432} ;; *:*) ;; *) host=$host:${PGPORT:-5432} ;; esac
          hosts=${hosts:+$hosts,}$host
        done
        sql "$@" -d "postgresql://$hosts?target_session_attrs=read-write"
      }
      records="from haywire where strpos(name, :'prefix') = 1"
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
  # Ask PostgreSQL itself, because Patroni may hang while the database keeps running.
  isPrimary: eval "$SQL_FUNCTIONS"; [ "$(echo 'select pg_is_in_recovery()' | on_node)" = f ]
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
  replicatesFrom: |
    eval "$SQL_FUNCTIONS"; echo "select sender_host from pg_stat_wal_receiver where status = 'streaming'" | on_node
  readContent: eval "$SQL_FUNCTIONS"; echo "select name, content $records order by number" | on_node
  services: [postgres]
  logs: { units: [patroni.service], failOn: PANIC|invalid page|could not read block }
# The client connects through a proxy or VIP if the target has such a TCP endpoint, and otherwise finds the primary.
clientCommands:
  inImage: true
  env: { SQL_FUNCTIONS: *sql }
  setup: |
    eval "$SQL_FUNCTIONS"
    echo 'create table if not exists haywire (number bigserial, name text, content text);
      create table if not exists haywire_registers (name text primary key, value text)' | on_primary
  write: |
    eval "$SQL_FUNCTIONS"
    echo "insert into haywire (name, content) values (:'name', :'content')" | on_primary -v content="$HAYWIRE_CONTENT"
  refused: 'ERROR:|psql: error: connection to server at'
  read: eval "$SQL_FUNCTIONS"; echo "select name $records" | on_primary
  readContent: eval "$SQL_FUNCTIONS"; echo "select name, content $records order by number" | on_primary
  # A commit that is cancelled while it waits for a standby succeeds too, but with a warning.
  set: |
    eval "$SQL_FUNCTIONS"
    said=$(echo "insert into haywire_registers values (:'name', :'value')
      on conflict (name) do update set value = :'value'" | on_primary -v value="$HAYWIRE_VALUE" 2>&1) &&
      [ -z "$said" ] || { echo "$said"; exit 1; }
  get: eval "$SQL_FUNCTIONS"; echo "select value from haywire_registers where name = :'name'" | on_primary
  remove: |
    eval "$SQL_FUNCTIONS"
    echo "delete $records; delete from haywire_registers where strpos(name, :'prefix') = 1" | on_primary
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
guarantees: [no-automatic-failback, no-record-stored-twice, records-keep-their-order]
workload: { perSecond: 2, cleanUp: remove }
# If the synchronous standby is lost, writes stall until Patroni has chosen another.
limits: { writeStall: 90s, leaderOverlap: 0s }
