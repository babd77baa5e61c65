# What the presets galera and mysql share: the login, the client program, and the server's processes and logs.
system: generic
onNodes:
  env:
    SQL_CLIENT: &client |
      # Sets $value from the images' variable MARIADB_$1 or MYSQL_$1, or from the file in its _FILE variant.
      setting() {
        value='' file=''
        eval "value=\${MYSQL_$1:-\$MARIADB_$1} file=\${MYSQL_$1_FILE:-\$MARIADB_$1_FILE}"
        value=${value:-${file:+$(cat "$file")}}
        [ -n "$value" ]
      }

      user='' database=haywire client=mysql
      if setting USER; then user=$value; fi
      if setting DATABASE; then database=$value; fi
      # Bitnami's replicas have only the password of their source's root.
      if [ -z "$MYSQL_PWD" ] && { setting ROOT_PASSWORD || setting MASTER_ROOT_PASSWORD; }; then
        user=root
        export MYSQL_PWD="$value"
      elif [ -z "$MYSQL_PWD" ] && setting PASSWORD; then
        export MYSQL_PWD="$value"
      fi
      if command -v mariadb > /dev/null; then client=mariadb; fi
      records=\`$database\`.haywire
      ours="where instr(name, '$HAYWIRE_PREFIX') = 1"
      set -f

      fail() {
        printf '%s\n' "$1" >&2
        exit 1
      }

      sql() {
        $client ${user:+"--user=$user"} -NBr --binary-mode --line-numbers --default-character-set=utf8mb4 \
          --skip-reconnect --skip-force "$@"
      }

      on_node() { sql --host=localhost -e "$1"; }

      # connect HOST[:PORT] [OPTION...]
      connect() {
        case $1 in
          *]:*) host=${1%]:*} port=${1##*:} ;;
          *:*:*) host=$1 port=$HAYWIRE_PORT ;;
          *:*) host=${1%:*} port=${1#*:} ;;
          *) host=$1 port=$HAYWIRE_PORT ;;
        esac
        shift
        sql --protocol=tcp --host="${host#\[}" ${port:+"--port=$port"} --connect-timeout="${login_seconds:-5}" "$@"
      }

      # In hexadecimal, a text needs no quoting.
      literal() { echo "x'$(printf %s "$1" | od -An -vtx1 | tr -d ' \n')'"; }
  services: [mariadbd|mysqld]
  logs:
    units: [mariadb.service, mysql.service, mysqld.service]
    files: [/var/log/mysql/error.log, /var/log/mariadb/mariadb.log, /var/log/mysqld.log, /var/lib/mysql/*.err]
clientCommands: { inImage: true, env: { SQL_CLIENT: *client } }
workload: { perSecond: 2, cleanUp: remove }
