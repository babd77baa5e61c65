# MariaDB or MySQL with Galera. docs/clusters/presets.md says how to give it credentials.
system: generic
recognize: galera|wsrep|xtradb-cluster|/s?bin/mariadbd$
activeActive: true
# After it has lost quorum, Galera waits for every member of its last primary component.
quorumReturnsWith: all-members
endpoints:
  # A node without quorum still accepts connections and answers `select 1`, but begins no transaction.
  query: { command: eval "$SQL_FUNCTIONS"; at "$HAYWIRE_ADDRESS" begin }
onNodes:
  env:
    SQL_FUNCTIONS: &sql |
      # Sets $value from the images' variable MARIADB_$1 or MYSQL_$1, or from the file in its _FILE variant.
      setting() {
        eval "value=\${MYSQL_$1:-\$MARIADB_$1} file=\${MYSQL_$1_FILE:-\$MARIADB_$1_FILE}"
        [ -n "${value:=${file:+$(cat "$file")}}" ]
      }
      setting USER; user=$value
      setting DATABASE; database=${value:-haywire}
      if [ -n "$MYSQL_PWD" ]; then :
      elif setting ROOT_PASSWORD; then user=root; export MYSQL_PWD="$value"
      elif setting PASSWORD; then export MYSQL_PWD="$value"
      fi
      command -v mariadb > /dev/null && client=mariadb || client=mysql
      sql() { $client ${user:+"--user=$user"} -NBr --binary-mode --line-numbers --default-character-set=utf8mb4 "$@"; }
      on_node() { sql --host=localhost -e "$1"; }
      # at HOST[:PORT] STATEMENT. A read waits until its node has applied what the others have committed.
      at() {
        case $1 in *]:*) host=${1%]:*} port=${1##*:} ;; *:*:*) host=$1 port=$HAYWIRE_PORT ;;
          *:*) host=${1%:*} port=${1#*:} ;; *) host=$1 port=$HAYWIRE_PORT ;; esac
        sql --protocol=tcp --host="${host#\[}" ${port:+"--port=$port"} --connect-timeout=2 \
          -e "set wsrep_sync_wait = 1; $2"
      }
      # Goes on to another server only if the statement has certainly not run: an error without a line number comes from
      # connecting, and 1047 from a node outside the primary component.
      on_any() {
        for server in $(shuf -e ${HAYWIRE_ENDPOINTS:-${HAYWIRE_ADDRESSES:?}}); do
          { error=$(at "$server" "$1" 2>&1 >&3); } 3>&1 && return
          case $error in *'ERROR 1047 '*) ;; *' at line '*) break ;; esac
        done
        fail "$error"
      }
      fail() { printf '%s\n' "$1" >&2; exit 1; }
      set -f
      records=\`$database\`.haywire registers=\`$database\`.haywire_registers
      ours="where instr(name, '$HAYWIRE_PREFIX') = 1"
  isPrimary: eval "$SQL_FUNCTIONS"; on_node "show status like 'wsrep_ready'" | grep -qw ON
  healthCheck: |
    eval "$SQL_FUNCTIONS"
    said=$(on_node "show status like 'wsrep_cluster_size'; show status like 'wsrep_local_state_comment'") || exit 1
    set -- $said; size=$2 state=$4
    [ "$state" = Synced ] || fail "Galera's state is ${state:-off}"
    set -- $HAYWIRE_NODES
    [ "$size" -ge $# ] || fail "the cluster has $size of $# members"
  readContent: eval "$SQL_FUNCTIONS"; on_node "set wsrep_sync_wait = 1; select name, content from $records $ours"
  services: [mariadbd|mysqld]
  logs: { failOn: got signal (6|11)|Inconsistency detected }
onWitnesses:
  healthCheck: pidof garbd
# The client connects through a proxy or VIP if the target has such a TCP endpoint, and otherwise to a random node.
clientCommands:
  inImage: true
  env: { SQL_FUNCTIONS: *sql }
  setup: |
    eval "$SQL_FUNCTIONS"
    options='engine InnoDB charset utf8mb4 collate utf8mb4_bin'
    on_any "create database if not exists \`$database\`;
      create table if not exists $records (number serial primary key, name text, content mediumtext) $options;
      create table if not exists $registers (name varchar(200) primary key, value text) $options"
  write: |
    eval "$SQL_FUNCTIONS"
    hex=$(printf %s "$HAYWIRE_CONTENT" | od -An -vtx1 | tr -d ' \n')
    on_any "insert into $records (name, content) values ('$HAYWIRE_NAME', x'$hex')"
  refused: ERROR (2002|2003|1047)
  read: eval "$SQL_FUNCTIONS"; on_any "select name from $records $ours"
  readContent: eval "$SQL_FUNCTIONS"; on_any "select name, content from $records $ours"
  set: eval "$SQL_FUNCTIONS"; on_any "replace into $registers values ('$HAYWIRE_NAME', '$HAYWIRE_VALUE')"
  get: eval "$SQL_FUNCTIONS"; at "$HAYWIRE_ADDRESS" "select value from $registers where name = '$HAYWIRE_NAME'"
  remove: eval "$SQL_FUNCTIONS"; on_any "delete from $records $ours; delete from $registers $ours"
guarantees: [no-primary-without-quorum, no-record-stored-twice, no-stale-reads, reads-are-durable]
workload: { perSecond: 2, cleanUp: remove }
dataDirectories: [/var/lib/mysql, /bitnami/mariadb]
# When a node returns, queries wait up to 7.5 s for the members to agree (evs.install_timeout).
limits: { recoveryGap: 7500ms }
