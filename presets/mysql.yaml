# MySQL with Group Replication or ordinary replication. docs/clusters/presets.md says how to give it credentials.
extends: ./shared/mysql-server.yaml
recognize: (^|/)(mysqld?|mysql-server|community-server|percona-server)($|[ :@])|^MYSQL_REPLICATION_MODE$
endpoints:
  # A proxy or Service is found by this port, which is not probed itself.
  sql: tcp://NODE:3306
  # Standbys and proxies accept connections while there is no primary, so only a query shows the whole outage.
  query:
    command: eval "$SQL_FUNCTIONS"; on_primary "(select 'served')"
    expect: served
onNodes:
  env:
    # Only MySQL runs what is in /*!50700 */, and only MariaDB what is in /*M! */:
    # https://mariadb.com/kb/en/comment-syntax/
    SQL_FUNCTIONS: &sql |
      eval "$SQL_CLIENT"
      vip=${VIP%/*}
      members=performance_schema.replication_group_members
      sources="performance_schema.replication_connection_configuration"
      not_of_group="channel_name not like 'group_replication%'"
      in_group="exists (select 1 from performance_schema.global_variables
        where variable_name = 'group_replication_group_name' and variable_value <> '')"
      is_writable="concat(@@global.read_only) in ('0', 'OFF')"

      # MySQL has renamed SHOW SLAVE STATUS and its columns, but not these tables. They get MariaDB's names here.
      state="select $is_writable as Writable;
        /*M! show all slaves status */
        /*!50700 select host as Master_Host, receiver.service_state as Slave_IO_Running,
          applier.service_state as Slave_SQL_Running, last_error_message as Last_IO_Error,
          (select max(last_error_message) from performance_schema.replication_applier_status_by_worker worker
            where worker.channel_name = applier.channel_name) as Last_SQL_Error, source_uuid as Master_Server_Id
          from $sources join performance_schema.replication_connection_status receiver using (channel_name)
          join performance_schema.replication_applier_status applier using (channel_name) where $not_of_group */;
        /*M! do 0 */
        /*!50700 select ifnull(max(if(member_id = @@server_uuid, member_state, null)), 'OFFLINE') as Member_State,
          max(if(member_id = @@server_uuid, member_role, null)) as Member_Role,
          max(if(member_role = 'PRIMARY' and member_state = 'ONLINE', member_host, null)) as Group_Primary,
          group_concat(if(member_state = 'ONLINE', null, concat(member_host, ' is ', member_state))) as Group_Problem
          from $members having $in_group */"

      # read_state sql|connect ARGUMENT sets the variables below. If it fails, $said has the error.
      read_state() {
        writable='' member='' role='' group_problem='' upstream='' source='' source_id='' broken='' errors='' threads=''
        said=$("$@" --comments --column-names --vertical -e "$state" 2>&1) || return
        while read -r field value; do
          [ "$value" != NULL ] || value=''
          case $field in
            Writable:) writable=$value ;;
            Master_Host:) source=$value ;;
            Master_Server_Id:) source_id=$value ;;
            Slave_IO_Running:) receiver=$value ;;
            Slave_SQL_Running:) note_source "$receiver" "$value" ;;
            Last_IO_Error: | Last_SQL_Error:) errors=$errors${value:+: $value} ;;
            Member_State:) member=$value ;;
            Member_Role:) role=$value ;;
            Group_Primary:) upstream=$value ;;
            Group_Problem:) group_problem=$value ;;
          esac
        done <<END
      $said
      END
        [ -n "$writable" ]
      }

      note_source() {
        case $1/$2 in
          Yes/Yes | ON/ON) upstream=${upstream:-$source} ;;
          *) broken="replication from $source does not run (receiver: $1, applier: $2)" ;;
        esac
        case $1/$2 in No/No | OFF/OFF) ;; *) threads=started ;; esac
      }

      # The official images have no `ip`.
      has_vip() {
        if command -v ip > /dev/null; then
          addresses=$(ip -o address show to "$vip") || exit 125
          [ -n "$addresses" ]
        else
          case $vip in *[!0-9.]*) exit 125 ;; esac
          routes=$(cat /proc/net/fib_trie) || exit 125
          printf '%s\n' "$routes" | grep -A 1 -Fw -e "-- $vip" | grep -q 'host LOCAL'
        fi
      }

      # By default, a replica is writable, and so is a member that has not joined its group. Neither is primary.
      has_role() {
        if [ -n "$member" ]; then
          [ "$member $role" = 'ONLINE PRIMARY' ]
        elif [ -n "$vip" ]; then
          [ "$writable" = 1 ] && has_vip
        else
          [ "$writable" = 1 ] && [ -z "$source" ]
        fi
      }

      source_is_own_replica() {
        { on_node 'show replicas' || on_node 'show slave hosts'; } 2> /dev/null | cut -f 1,5 | grep -qFw -e "$source_id"
      }

      # guard [CASES] prints a statement that fails with the reason if a write could damage the server's replication.
      # The server would let root write even with read_only. Behind a VIP, the primary may have a source.
      # ProxySQL then keeps the session on that server, and fails what its usual rule ^SELECT would send to a replica:
      # https://github.com/sysown/proxysql/pull/2156. So a query that follows is in parentheses.
      guard() {
        no_vip=true
        [ -z "$vip" ] || no_vip=false
        echo "set sql_notes = case when not $is_writable then 'this server is read-only'
          /*M! when $no_vip and (select variable_value from information_schema.global_status
            where variable_name = 'slaves_running') > 0 then 'this server is a replica' */
          /*!50700 when $in_group and not exists (select 1 from $members
            where member_id = @@server_uuid and member_role = 'PRIMARY') then 'this member is not the primary'
          when $no_vip and not $in_group and exists (select 1 from $sources where $not_of_group)
            then 'this server is a replica' */
          $1 else 'ON' end; set autocommit = 1"
      }

      # Sets $servers, with the last primary first. A single node is always asked itself, and must answer for itself.
      list_servers() {
        servers='' avoid_minority=''
        case ${HAYWIRE_ENDPOINTS:+ }${HAYWIRE_ADDRESSES:?} in
          *' '*) ;;
          *) servers=$HAYWIRE_ADDRESSES && return ;;
        esac
        avoid_minority="/*!50700 when $in_group and (select 2 * sum(member_state = 'UNREACHABLE') >= count(*)
          from $members) then 'this member reaches no majority' */"
        for server in ${HAYWIRE_ENDPOINTS:-$HAYWIRE_ADDRESSES}; do
          # Any other address may lead to a writable replica.
          case ${vip:-any}/$server in any/* | */"$vip":* | */"[$vip]":*) ;; *) continue ;; esac
          case $server in "$HAYWIRE_MEMO") servers="$server $servers" ;; *) servers="$servers $server" ;; esac
        done
        servers=${servers:-$vip}
      }

      # The guard cannot see a replica of MariaDB whose threads are stopped, so a node is first asked for its role.
      may_be_primary() {
        [ -z "$vip$HAYWIRE_ENDPOINTS" ] && [ "$1" != "$HAYWIRE_MEMO" ] || return 0
        read_state connect "$1" || { error=$said && return 1; }
        has_role || { error='this server is not the primary' && return 1; }
      }

      # on_primary STATEMENTS [CASES] sets $server. It goes on to another only if they have certainly not run: an error
      # without a line number comes from connecting, and 1231 from the guard.
      on_primary() {
        list_servers
        statements="$(guard "$avoid_minority $2"); $1" refusals=''
        # A slow login is no failure, so it is given up early only if there is another server to try.
        case $servers in *?' '?*) login_seconds=2 ;; esac
        for server in $servers; do
          if may_be_primary "$server"; then
            if { error=$(connect "$server" --comments -e "$statements" 2>&1 >&3); } 3>&1; then
              echo "HAYWIRE_MEMO=$server" >&2
              return
            fi
            case $error in
              *'ERROR 1231 '*) error=${error##* the value of } ;;
              *' at line '*) fail "$error" ;;
            esac
          fi
          refusals="$refusals; $server: $error"
        done
        fail "no primary took the statement$refusals"
      }

      # A blocked commit keeps its connection and its locks even after the client has gone. So each write takes one
      # of 16 locks, which leaves most of the default 151 connections to others.
      change() {
        locks=''
        for lock in 0 1 2 3 4 5 6 7 8 9 a b c d e f; do locks="$locks when get_lock('haywire-$lock', 0) then 'ON'"; done
        on_primary "$1" "$locks when true then '16 earlier writes are still blocked'"
      }

      # Replication filters judge some statements by the default database, and others by the table's.
      use="use \`$database\`"

      # insertion NAME CONTENT prints the statements. With AUTO_INCREMENT, two servers could give two rows the same key,
      # which would stop their replication. A variable is replicated correctly in every format.
      insertion() { echo "$use; set @id = uuid(); insert into $records values (@id, '$1', $(literal "$2"))"; }
  isPrimary: |
    eval "$SQL_FUNCTIONS"
    if ! read_state sql --host=localhost; then
      printf '%s\n' "$said" >&2
      case $said in
        *'ERROR 2002 '*'(2)' | *'ERROR 200'[23]*'(111)') exit 1 ;; # there is no socket, or nothing listens
        *) exit 125 ;;
      esac
    fi
    has_role
  healthCheck: |
    eval "$SQL_FUNCTIONS"
    state="$state; show status like 'wsrep_ready'"
    read_state sql --host=localhost || fail "$said"
    case $said in *'Value: ON') fail 'this server runs Galera. Write "extends: galera"' ;; esac
    if [ -n "$member" ]; then
      [ "$member" = ONLINE ] || fail "this server is not an active member of its group: its state is $member"
      [ -z "$group_problem" ] || fail "$group_problem"
    elif has_role; then
      # A promotion may stop the threads, and leave the source configured.
      [ -z "$broken" ] || [ -z "$threads$errors" ] || fail "$broken$errors"
    else
      [ -n "$source" ] || fail "this server has no source, and is read-only${vip:+ or lacks $vip}"
      [ -z "$broken" ] || fail "$broken$errors"
      if [ "$writable$vip" = 1 ] && source_is_own_replica; then
        fail "this server and $source replicate from each other. Set onNodes.env.VIP to the primary's virtual address"
      fi
    fi
  # If two servers replicate from each other, the way back counts only with the guarantee two-way-replication.
  replicatesFrom: |
    eval "$SQL_FUNCTIONS"
    read_state sql --host=localhost || fail "$said"
    [ -z "$HAYWIRE_TWO_WAY" ] && has_role || echo "$upstream"
  readContent: eval "$SQL_FUNCTIONS"; on_node "select name, content from $records $ours"
  logs: { failOn: got signal (6|11) }
# The client connects to the VIP, or else through the target's TCP endpoints, and otherwise finds the primary.
clientCommands:
  env: { SQL_FUNCTIONS: *sql }
  # Group Replication needs a primary key. One on the name would hide duplicates.
  setup: |
    eval "$SQL_FUNCTIONS"
    change "create database if not exists \`$database\`; $use;
      create table if not exists $records (id char(36) primary key, name text, content mediumtext)
      engine InnoDB charset utf8mb4 collate utf8mb4_bin"
  write: eval "$SQL_FUNCTIONS"; change "$(insertion "$HAYWIRE_NAME" "$HAYWIRE_CONTENT")"
  # The client exits at an error, so it prints a name only after the commit.
  writeEach: |
    eval "$SQL_FUNCTIONS"
    on_primary 'do 0'
    guarded=$(guard)
    while read -r name content; do
      echo "$guarded; $(insertion "$name" "$content"); (select '$name');"
    done | { connect "$server" --comments --unbuffered || echo 'the connection ended'; }
  refused: no primary took the statement
  read: eval "$SQL_FUNCTIONS"; on_primary "(select name from $records $ours)"
  readContent: eval "$SQL_FUNCTIONS"; on_primary "(select name, content from $records $ours)"
  remove: eval "$SQL_FUNCTIONS"; change "$use; delete from $records $ours"
guarantees: [no-record-stored-twice]
dataDirectories: [/var/lib/mysql, /bitnami/mysql/data]
limits:
  # A group suspects a silent member after 5 s and expels it 5 s later. The new primary then applies its backlog.
  outage: 60s
dependentKeys:
  - key: endpoints.sql
    if: { nodesAre: pods }
    reliesOn: endpoints.query
    without: [onNodes.env.MYSQL_TCP_PORT, clientCommands.env.MYSQL_TCP_PORT]
    silent: true
