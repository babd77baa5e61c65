# PostgreSQL, alone or with streaming standbys. docs/clusters/presets.md says how to give it credentials.
system: generic
recognize: (^|/)(postgres|postmaster|postgresql(-repmgr)?)([:@]|$)
endpoints:
  sql: tcp://NODE:5432
  # Standbys and proxies accept connections while there is no primary, so only a query shows the whole outage.
  query:
    command: eval "$SQL_FUNCTIONS"; eval "$SQL_REQUESTS"; query | on_noted_primary && stay_running "$HAYWIRE_DONE" query
    expect: served
onNodes:
  env:
    # The variables of the official image and Bitnami's. In Bitnami's, only postgres is a superuser.
    SQL_LOGIN: &login |
      # Reads POSTGRES_$1 or POSTGRESQL_$1, or its _FILE variant. Fails if there is none, or a password already.
      password_from() {
        [ -z "$PGPASSWORD" ] || return 1
        value='' file=''
        eval "value=\${POSTGRES_$1:-\$POSTGRESQL_$1} file=\${POSTGRES_$1_FILE:-\$POSTGRESQL_$1_FILE}"
        PGPASSWORD=${value:-${file:+$(cat "$file")}}
        [ -n "$PGPASSWORD" ]
      }
      if [ "${PGUSER:-postgres}" = postgres ] && password_from POSTGRES_PASSWORD; then PGUSER=postgres; fi
      password_from PASSWORD || :
      : "${PGUSER:=$POSTGRES_USER}" "${PGPORT:=$POSTGRESQL_PORT_NUMBER}"
    SQL_FUNCTIONS: &sql |
      eval "$SQL_LOGIN"
      : "${PGUSER:=postgres}" "${PGDATABASE:=postgres}"
      export PGUSER PGPASSWORD PGDATABASE PGPORT
      records="from haywire where strpos(name, :'prefix') = 1"

      fail() {
        printf '%s\n' "$1" >&2
        exit 1
      }

      # Runs the SQL on its input, as on_node and on_primary do. psql quotes the variables.
      sql() {
        $as_owner psql -XwAtqF ' ' -v ON_ERROR_STOP=1 -v prefix="$HAYWIRE_PREFIX" -v name="$HAYWIRE_NAME" -f - "$@"
      }

      # The packages' default is peer authentication, so root on a machine becomes postgres if it has no other login.
      needs_peer_login() {
        [ "$PGUSER$PGPASSWORD$PGPASSFILE$PGHOST$PGSERVICE" = postgres ] || return 1
        # shellcheck disable=SC3067 # dash, bash and BusyBox have -O
        [ ! -e ~/.pgpass ] && [ -O /run/systemd/system ] && [ -d ~postgres ]
      }

      at_own_host() { "$@" -h "${PGHOST:-${PGPASSWORD:+127.0.0.1,$HAYWIRE_ADDRESS}}"; }

      on_node() {
        if needs_peer_login; then as_owner='chroot --userspec=postgres /'; fi
        PGCONNECT_TIMEOUT=0 at_own_host sql
      }

      # The last primary comes first, so that a client does not wait for a lost node again and again.
      # $1 is the time in ms after which a single host counts as lost; 0 leaves that to the kernel.
      primary_url() {
        hosts=
        for host in ${HAYWIRE_ENDPOINTS:-${HAYWIRE_ADDRESSES:?}}; do
          case $host in
            *]:*) ;;
            *:*:*) host="[$host]:${PGPORT:-5432}" ;;
            *:*) ;;
            *) host=$host:${PGPORT:-5432} ;;
          esac
          case $host in
            "$HAYWIRE_MEMO":* | "[$HAYWIRE_MEMO]":*) hosts=$host${hosts:+,$hosts} ;;
            *) hosts=${hosts:+$hosts,}$host ;;
          esac
        done
        # A slow login is no failure, so it is given up only if there is another host to try.
        case $hosts in
          *,*) limit=connect_timeout=${PGCONNECT_TIMEOUT:-2} ;;
          *) limit=tcp_user_timeout=$1 ;;
        esac
        echo "postgresql://$hosts?target_session_attrs=read-write&$limit"
      }

      on_primary() {
        servers_url=$(primary_url 2000) || return
        sql "$@" -d "$servers_url"
      }

      # Like on_primary, and makes the next commands try that host first.
      on_noted_primary() {
        answer=$({ printf '%s\n' '\echo :HOST'; cat; } | on_primary "$@") || return
        read -r primary <<END
      $answer
      END
        echo "HAYWIRE_MEMO=$primary" >&2
        [ "$answer" = "$primary" ] || printf '%s\n' "${answer#"$primary"?}"
      }

      # A subscriber lacks the test tables, so their first row would stop its replication. $1 is on_node or on_primary.
      require_no_publication() {
        publications=$("$1" <<'END'
          select :SERVER_VERSION_NUM >= 150000 as publishes_schemas \gset
          select string_agg(pubname, ', ') from pg_publication where puballtables
            or pubname in (select pubname from pg_publication_tables where tablename ~ '^haywire(_registers)?$')
          \if :publishes_schemas
            or oid in (select pnpubid from pg_publication_namespace
              where pnnspid = quote_ident(current_schema)::regnamespace)
          \endif
      END
        ) || exit 125
        [ -z "$publications" ] ||
          fail "test data would stop the subscribers of the publication $publications. Set another PGDATABASE"
      }
  # Ask PostgreSQL itself, because a cluster manager may hang while the database keeps running.
  isPrimary: |
    eval "$SQL_FUNCTIONS"
    has_process() { grep -qsa "^postgres: $1" /proc/[0-9]*/cmdline; }

    # In a smart shutdown, logins are refused while open sessions commit. The WAL writer runs until those have ended.
    cannot_commit() {
      at_own_host pg_isready -q -t 0
      case $?:$said in
        2:*) return 0 ;; # nothing listens
        1:*'starting up'* | 1:*'accepting connections'* | 1:*'recovery mode'*) return 0 ;;
        1:*) has_process '' && ! has_process '.*walwriter' ;;
        *) return 1 ;;
      esac
    }

    said=$(echo "select 'standby=' || pg_is_in_recovery()" | on_node 2>&1) || :
    case $said in
      *standby=false*) exit 0 ;;
      *standby=true*) exit 1 ;;
    esac
    printf '%s\n' "$said" >&2
    cannot_commit || exit 125
    exit 1
  healthCheck: |
    eval "$SQL_FUNCTIONS"
    said=$(echo "select not pg_is_in_recovery()
      or exists (select from pg_stat_wal_receiver where status = 'streaming')" | on_node) || exit 1
    [ "$said" = t ] || fail 'this standby is not streaming'
  replicatesFrom: |
    eval "$SQL_FUNCTIONS"; echo "select sender_host from pg_stat_wal_receiver where status = 'streaming'" | on_node
  readContent: eval "$SQL_FUNCTIONS"; echo "select name, content $records order by number" | on_node
  services: [postgres]
  logs:
    failOn: PANIC|invalid page|could not read block
    # Those of the logging collector. Debian's own file also exists if the server logs to syslog, so it proves nothing.
    files:
      - /var/lib/postgresql/data/log/*.log
      - /var/lib/pgsql/data/log/*.log
      - /var/lib/pgsql/*/data/log/*.log
checks:
  no-publication-of-test-data:
    when: precondition
    command: eval "$SQL_FUNCTIONS"; [ -z "$HAYWIRE_WORKLOAD" ] || require_no_publication on_node
# The client connects through a proxy or VIP if the target has such a TCP endpoint, and otherwise finds the primary.
clientCommands:
  inImage: true
  env:
    SQL_LOGIN: *login
    SQL_FUNCTIONS: *sql
    SQL_REQUESTS: |
      query() { echo "select 'served';"; }

      insertion() { printf '%s\n' "insert into haywire (name, content) values ('$name', \$text\$$content\$text\$);"; }

      # stay_running MARK FUNCTION [OPTION...] gives all further requests to one psql, which exits at an error.
      stay_running() {
        [ -n "$1" ] || return 0
        mark=$1 statement=$2 servers_url=$(primary_url 2000)
        shift 2
        echo "$mark"
        read -r name content || return 0
        { { print_requests <&3 & } | sql "$@" -v url="$servers_url" -d "$servers_url"; } 3<&0
      }

      # Each request reconnects, because a server that serves only its open sessions is down for most clients.
      print_requests() {
        while "$statement" && printf '%s\n' '\echo HAYWIRE_MEMO=:HOST' "\\echo $mark" && read -r name content; do
          printf '%s\n' '\connect :url'
        done
      }
  # The client may use another database than the nodes. A key on the name or number would hide duplicates. It is added
  # separately, because earlier versions made the table without one.
  setup: |
    eval "$SQL_FUNCTIONS"
    require_no_publication on_primary
    on_primary <<'END'
      create table if not exists haywire (number bigserial, name text, content text);
      create table if not exists haywire_registers (name text primary key, value text);
      select count(*) = 0 as lacks_key from pg_index where indrelid = 'haywire'::regclass and indisprimary \gset
      \if :lacks_key
        alter table haywire add id uuid primary key default md5(random()::text || clock_timestamp())::uuid;
      \endif
    END
  write: |
    eval "$SQL_FUNCTIONS"; eval "$SQL_REQUESTS"
    name=$HAYWIRE_NAME content=$HAYWIRE_CONTENT
    insertion | on_noted_primary -v VERBOSITY=verbose && stay_running "$HAYWIRE_DONE" insertion -v VERBOSITY=verbose
  # psql exits at an error, so it prints a name only after the commit.
  writeEach: |
    eval "$SQL_FUNCTIONS"; eval "$SQL_REQUESTS"
    url=$(primary_url 0) || exit
    while read -r name content; do
      insertion
      printf '%s\n' "\\echo $name"
    done | { sql -d "$url" || echo 'the connection ended'; }
  # Only these SQLSTATEs prove a rollback. A proxy may also report an ERROR if it loses its server after the commit.
  refused: 'ERROR: +(25006|40001|40P01|42\w{3}|53100):.*|(psql: error|\\connect): connection to server at'
  read: eval "$SQL_FUNCTIONS"; echo "select name $records" | on_primary
  readContent: eval "$SQL_FUNCTIONS"; echo "select name, content $records order by number" | on_primary
  # A commit that is cancelled while it waits for a standby succeeds too, but with a warning.
  set: |
    eval "$SQL_FUNCTIONS"
    said=$(echo "insert into haywire_registers values (:'name', :'value')
      on conflict (name) do update set value = :'value'" |
      on_primary -v VERBOSITY=verbose -v value="$HAYWIRE_VALUE" 2>&1) || fail "$said"
    [ -z "$said" ] || fail "$said"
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
limits:
  # PostgreSQL has no failover of its own. repmgr promotes a standby after six attempts that are 10 s apart.
  outage: 90s
dependentKeys:
  - key: checks.no-publication-of-test-data
    if: { with: workload }
    reliesOn: [clientCommands.setup, clientCommands.write]
    # The table's name may be quoted, or have a schema.
    orMatching: '\b(?:into|table|exists) +[\w."\\]*\bhaywire\b'
    why: the client does not use the preset's table
  - key: checks.no-publication-of-test-data
    if: { with: workload }
    reliesOn: [onNodes.isPrimary, onNodes.replicatesFrom, onNodes.readContent]
    orMatching: SQL_FUNCTIONS
    why: no status command uses the preset's SQL login
