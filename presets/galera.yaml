# MariaDB or MySQL with Galera. docs/clusters/presets.md says how to give it credentials.
extends: ./shared/mysql-server.yaml
recognize: galera|wsrep|xtradb-cluster|/s?bin/mariadbd$
# The same server also runs without Galera.
recognizeMode: galera|wsrep|xtradb-cluster
activeActive: true
# After it has lost quorum, Galera waits for every member of its last primary component.
quorumReturnsWith: all-members
endpoints:
  # A proxy or Service is found by this port. It is probed only on pods.
  sql: tcp://NODE:3306
  # A node without quorum still accepts connections and answers `select 1`, but begins no transaction.
  query: { command: eval "$SQL_FUNCTIONS"; at "$HAYWIRE_ADDRESS" begin }
onNodes:
  env:
    SQL_FUNCTIONS: &sql |
      eval "$SQL_CLIENT"
      registers=\`$database\`.haywire_registers

      # at HOST[:PORT] STATEMENT. A read waits until its node has applied what the others have committed.
      at() { connect "$1" -e "set wsrep_sync_wait = 1; $2"; }

      # Sets $order at random. The memo has a time, and the servers that took no login and come last until then.
      order_servers() {
        order='' avoided='' last=''
        if [ -n "$HAYWIRE_MEMO" ] && [ "$(date +%s)" -lt "${HAYWIRE_MEMO%% *}" ]; then avoided=${HAYWIRE_MEMO#* }; fi
        # shellcheck disable=SC2086 # a list
        for server in $(shuf -e ${HAYWIRE_ENDPOINTS:-${HAYWIRE_ADDRESSES:?}}); do
          case " $avoided " in
            *" $server "*) last="$last $server" ;;
            *) order="$order $server" ;;
          esac
        done
        order=$order$last
      }

      # Goes on to another server only if the statement has certainly not run: an error without a line number comes from
      # connecting, and 1047 from a node outside the primary component.
      on_any() {
        order_servers
        # A slow login is no failure, so it is given up early only if there is another server to try.
        case $order in ' '*' '*) login_seconds=2 ;; esac
        for server in $order; do
          { error=$(at "$server" "$1" 2>&1 >&3); } 3>&1 && return
          case $error in
            *'ERROR 1047 '*) ;;
            *' at line '*) break ;;
            *) avoid "$server" ;;
          esac
        done
        fail "$error"
      }

      avoid() {
        case " $avoided " in *" $1 "*) return ;; esac
        avoided="$avoided $1"
        echo "HAYWIRE_MEMO=$(($(date +%s) + 15)) $avoided" >&2
      }

      # insertion NAME CONTENT prints the statement.
      insertion() { echo "insert into $records (name, content) values ('$1', $(literal "$2"))"; }
  isPrimary: |
    eval "$SQL_FUNCTIONS"
    said=$(on_node "show status like 'wsrep_ready'" 2>&1) || printf '%s\n' "$said" >&2
    case $said in
      *wsrep_ready?ON*) exit 0 ;;
      *wsrep_ready?OFF* | *'ERROR 1047 '*) exit 1 ;;
      *'ERROR 2002 '*'(2)' | *'ERROR 200'[23]*'(111)') exit 1 ;; # there is no socket, or nothing listens
      *) exit 125 ;;
    esac
  healthCheck: |
    eval "$SQL_FUNCTIONS"
    said=$(on_node "show status like 'wsrep_cluster_size'; show status like 'wsrep_local_state_comment'") || exit 1
    # shellcheck disable=SC2086 # two names, each with its value
    set -- $said
    size=$2 state=$4
    [ "$state" = Synced ] || fail "Galera's state is ${state:-off}"
    # shellcheck disable=SC2086 # a list
    set -- $HAYWIRE_NODES
    [ "$size" -ge $# ] || fail "the cluster has $size of $# members"
  readContent: eval "$SQL_FUNCTIONS"; on_node "set wsrep_sync_wait = 1; select name, content from $records $ours"
  logs: { failOn: got signal (6|11)|Inconsistency detected }
onWitnesses:
  recognize: garbd
  healthCheck: pidof garbd
# The client connects through a proxy or VIP if the target has such a TCP endpoint, and otherwise to a random node.
clientCommands:
  env: { SQL_FUNCTIONS: *sql }
  setup: |
    eval "$SQL_FUNCTIONS"
    options='engine InnoDB charset utf8mb4 collate utf8mb4_bin'
    on_any "create database if not exists \`$database\`;
      create table if not exists $records (number serial primary key, name text, content mediumtext) $options;
      create table if not exists $registers (name varchar(200) primary key, value text) $options"
  write: eval "$SQL_FUNCTIONS"; on_any "$(insertion "$HAYWIRE_NAME" "$HAYWIRE_CONTENT")"
  # The client exits at an error, so it prints a name only after the commit.
  writeEach: |
    eval "$SQL_FUNCTIONS"
    # shellcheck disable=SC2086 # a list
    server=$(shuf -n 1 -e ${HAYWIRE_ENDPOINTS:-${HAYWIRE_ADDRESS:?}}) || exit
    while read -r name content; do
      echo "$(insertion "$name" "$content"); select '$name';"
    done | { connect "$server" --unbuffered || echo 'the connection ended'; }
  # With a line number, 2003 can come from a proxy that lost its server after the commit.
  refused: 'ERROR 200[23](?= \(\w+\):)|ERROR 1047'
  read: eval "$SQL_FUNCTIONS"; on_any "select name from $records $ours"
  readContent: eval "$SQL_FUNCTIONS"; on_any "select name, content from $records $ours"
  set: eval "$SQL_FUNCTIONS"; on_any "replace into $registers values ('$HAYWIRE_NAME', '$HAYWIRE_VALUE')"
  get: eval "$SQL_FUNCTIONS"; at "$HAYWIRE_ADDRESS" "select value from $registers where name = '$HAYWIRE_NAME'"
  remove: eval "$SQL_FUNCTIONS"; on_any "delete from $records $ours; delete from $registers $ours"
# A graceful leave reduces the cluster's size: https://galeracluster.com/library/documentation/weighted-quorum.html
guarantees: [no-primary-without-quorum, quorum-shrinks, no-record-stored-twice, no-stale-reads, reads-are-durable]
dataDirectories: [/var/lib/mysql, /bitnami/mariadb]
limits:
  # A silent node is dropped after at most 15 s (evs.inactive_timeout), and the others have 7.5 s to agree.
  outage: 30s
  # When a node returns, queries wait up to 7.5 s for the members to agree (evs.install_timeout).
  recoveryGap: 7500ms
dependentKeys:
  - key: endpoints.sql
    if: { nodesAre: pods }
    reliesOn: endpoints.query
    orMatching: SQL_FUNCTIONS
    without: [onNodes.env.MYSQL_TCP_PORT, clientCommands.env.MYSQL_TCP_PORT]
    silent: true
