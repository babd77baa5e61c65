# PostgreSQL, alone or with streaming standbys. docs/clusters/presets.md says how to give it credentials.
system: generic
recognize: (^|/)(postgres|postmaster|postgresql(-repmgr)?)([:@]|$)
endpoints:
  sql: tcp://NODE:5432
  # Standbys and proxies accept connections while there is no primary, so only a query shows the whole outage.
  query:
    command: eval "$SQL_FUNCTIONS"; echo "select 'served'" | on_primary
    expect: served
onNodes:
  env:
    # The variables of the official image and Bitnami's. In Bitnami's, only postgres is a superuser.
    SQL_LOGIN: &login |
      password_from() {
        eval "value=\${POSTGRES_$1:-\$POSTGRESQL_$1} file=\${POSTGRES_$1_FILE:-\$POSTGRESQL_$1_FILE}"
        [ -z "$PGPASSWORD" ] && [ -n "${PGPASSWORD:=${value:-${file:+$(cat "$file")}}}" ]
      }
      if [ "${PGUSER:-postgres}" = postgres ] && password_from POSTGRES_PASSWORD; then PGUSER=postgres; fi
      password_from PASSWORD || :
      : "${PGUSER:=$POSTGRES_USER}" "${PGPORT:=$POSTGRESQL_PORT_NUMBER}"
    # Each function runs the SQL on its input. psql quotes the variables.
    SQL_FUNCTIONS: &sql |
      eval "$SQL_LOGIN"
      : "${PGUSER:=postgres}" "${PGDATABASE:=postgres}"
      export PGUSER PGPASSWORD PGDATABASE PGPORT
      sql() {
        $as_owner psql -XwAtqF ' ' -v ON_ERROR_STOP=1 -v prefix="$HAYWIRE_PREFIX" -v name="$HAYWIRE_NAME" -f - "$@"
      }
      on_node() {
        # The packages' default is peer authentication, so root on a machine becomes postgres if it has no other login.
        if [ "$PGUSER$PGPASSWORD$PGPASSFILE$PGHOST$PGSERVICE" = postgres ] && [ ! -e ~/.pgpass ] &&
          [ -O /run/systemd/system ] && [ -d ~postgres ]; then as_owner='chroot --userspec=postgres /'; fi
        PGCONNECT_TIMEOUT=0 sql -h "${PGHOST:-${PGPASSWORD:+127.0.0.1,$HAYWIRE_ADDRESS}}"
      }
      on_primary() {
        hosts=
        for host in ${HAYWIRE_ENDPOINTS:-${HAYWIRE_ADDRESSES:?}}; do
          case $host in \[*) ;; *:*:*) host="[$host]" ;; esac
          case $host in *]) host=$host:${PGPORT:-5432} ;; *:*) ;; *) host=$host:${PGPORT:-5432} ;; esac
          hosts=${hosts:+$hosts,}$host
        done
        # A slow login is no failure, so it is given up only if there is another host to try.
        case $hosts in *,*) limit=connect_timeout=${PGCONNECT_TIMEOUT:-2} ;; *) limit=tcp_user_timeout=2000 ;; esac
        sql "$@" -d "postgresql://$hosts?target_session_attrs=read-write&$limit"
      }
      records="from haywire where strpos(name, :'prefix') = 1"
  # Ask PostgreSQL itself, because a cluster manager may hang while the database keeps running.
  isPrimary: eval "$SQL_FUNCTIONS"; [ "$(echo 'select pg_is_in_recovery()' | on_node)" = f ]
  healthCheck: |
    eval "$SQL_FUNCTIONS"
    said=$(echo "select not pg_is_in_recovery()
      or exists (select from pg_stat_wal_receiver where status = 'streaming')" | on_node) || exit 1
    [ "$said" = t ] || { echo 'this standby is not streaming' >&2; exit 1; }
  replicatesFrom: |
    eval "$SQL_FUNCTIONS"; echo "select sender_host from pg_stat_wal_receiver where status = 'streaming'" | on_node
  readContent: eval "$SQL_FUNCTIONS"; echo "select name, content $records order by number" | on_node
  services: [postgres]
  logs: { failOn: PANIC|invalid page|could not read block }
# The client connects through a proxy or VIP if the target has such a TCP endpoint, and otherwise finds the primary.
clientCommands:
  inImage: true
  env: { SQL_LOGIN: *login, SQL_FUNCTIONS: *sql }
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
  # After a failed scenario, there may be no standby to wait for.
  remove: |
    eval "$SQL_FUNCTIONS"
    echo "set synchronous_commit = local; delete $records;
      delete from haywire_registers where strpos(name, :'prefix') = 1" | on_primary
guarantees: [no-record-stored-twice, records-keep-their-order]
workload: { perSecond: 2, cleanUp: remove }
# The official image's volume is the first since version 18, and the second before. The last is Percona's.
dataDirectories: [/var/lib/postgresql, /var/lib/postgresql/data, /bitnami/postgresql, /data/db]
