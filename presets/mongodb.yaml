# A MongoDB replica set. docs/clusters/presets.md says what it needs, and how to give it credentials.
system: generic
recognize: (^|/)(mongod?|mongodb(-(community|enterprise)-server)?|percona-server-mongodb)($|[ :@])|^MONGODB_REPLICA_SET_MODE$
unsupported: { '\bmongos\b|--shardsvr|--configsvr': sharded clusters are not supported }
endpoints:
  mongodb: tcp://NODE:27017
  # Secondaries accept connections while there is no primary, so only a query shows the outage.
  query: { command: 'eval "$MONGODB_FUNCTIONS"; ask_replica_set query', expect: served }
onNodes:
  env:
    MONGODB_FUNCTIONS: &functions |
      # Prints the first of these variables that is set, directly or as NAME_FILE.
      first_of() {
        value='' file=''
        for variable; do
          eval "value=\$$variable file=\$${variable}_FILE"
          [ -z "$value$file" ] || break
        done
        printf %s "${value:-${file:+$(cat "$file")}}"
      }
      # Prints the value of an option in the container's command.
      option() (
        set -f
        previous=''
        for word in $HAYWIRE_CONTAINER_COMMAND; do
          case "$previous $word" in "--$1 "* | *" --$1="*)
            word=${word#--*=}
            echo "${word%%[;&]*}"
            break
          esac
          previous=$word
        done
      )
      # The variables of Bitnami's image and the official ones.
      read_settings() {
        user=$(first_of MONGODB_ROOT_USER MONGODB_INITIAL_PRIMARY_ROOT_USER \
          MONGO_INITDB_ROOT_USERNAME MONGODB_INITDB_ROOT_USERNAME)
        password=$(first_of MONGODB_ROOT_PASSWORD MONGODB_INITIAL_PRIMARY_ROOT_PASSWORD \
          MONGO_INITDB_ROOT_PASSWORD MONGODB_INITDB_ROOT_PASSWORD)
        ca=${MONGODB_TLS_CA_FILE:-$(option tlsCAFile)}
        certificate=${MONGODB_TLS_CERTIFICATE_KEY_FILE:-$(option tlsCertificateKeyFile)}
        export user="${user:-root}" password ca certificate
      }
      with_port() {
        port=${MONGODB_PORT_NUMBER:-$(option port)}
        case $1 in
          *:*) echo "[$1]:${port:-27017}" ;;
          *) echo "$1:${port:-27017}" ;;
        esac
      }
      choose_node() {
        servers=$(with_port "$HAYWIRE_ADDRESS")
        export servers direct=true
      }
      choose_replica_set() {
        servers=${HAYWIRE_SERVERS:-$(for address in $HAYWIRE_ADDRESSES; do with_port "$address"; done)}
        export servers direct=false
      }
      # become_mongosh CALL. Without a home it writes no log, which the official image would put among the data.
      become_mongosh() {
        read_settings
        set -- env HOME=/dev/null mongosh --nodb --norc --quiet --eval "$MONGODB_SCRIPT $1"
        if command -v in-container >/dev/null; then set -- in-container "$@"; fi
        exec setsid -w "$@" </dev/null
      }
      request() {
        curl -qsf --noproxy '*' --abstract-unix-socket "$socket" "http://mongosh/$1"
      }
      # mongosh holds the lock until it listens, so only one starts, even if this command times out meanwhile.
      start_mongosh() (
        program=$(command -v mongosh) || unknown 'mongosh: command not found'
        exec 9<"$program"
        flock 9
        request ready >/dev/null && exit
        # Its output goes to a deleted file, if one can be made.
        output=$(mktemp 2>/dev/null) || output=/dev/null
        exec 7>"$output"
        exec 8<"$output"
        [ ! -f "$output" ] || rm "$output"
        become_mongosh 'serve()' >&7 2>&7 &
        exec 9<"$program"
        flock 9
        request ready >/dev/null || tail -n 20 <&8 >&2
      )
      # mongosh needs a second of CPU time to start, so one stays and answers: an exit code, a space and a text.
      ask() {
        socket=$(echo "$servers $direct $MONGODB_OPTIONS" | cksum)
        # Before 2.7, mongosh has a Node.js that pads a name to 107 characters, which curl does not.
        socket=$(printf 'haywire-mongosh-%091d' "${socket% *}")
        export socket
        answer=$(request "$1" || { start_mongosh && request "$1"; }) || unknown 'mongosh gave no answer'
        case $answer in
          0*) printf '%s\n' "${answer#* }" ;;
          *) printf '%s\n' "${answer#* }" >&2 ;;
        esac
        return "${answer%% *}"
      }
      ask_node() {
        choose_node
        ask "$1"
      }
      ask_replica_set() {
        choose_replica_set
        ask "$1"
      }
      unknown() {
        echo "$1" >&2
        exit 125
      }
    # mongosh awaits the calls to a database by itself.
    MONGODB_SCRIPT: &script |
      const { servers, direct, socket, user, password, ca, certificate, MONGODB_OPTIONS } = process.env;
      const idleMs = 30000;
      const yes = (text = '') => `0 ${text}`;
      const no = (text = '') => `1 ${text}`;
      const unknown = text => `125 ${text}`;

      // These only read, because any local user can reach the socket.
      const questions = {
        isPrimary: admin => (admin.runCommand({ hello: 1 }).isWritablePrimary ? yes() : no()),
        health(admin) {
          const { setName, primary, arbiterOnly, secondary } = admin.runCommand({ hello: 1 });
          if (!setName) return no('this server is in no replica set; has rs.initiate() run?');
          if (!primary) return no('there is no primary');
          // An arbiter has no users, so it may not tell more.
          if (arbiterOnly) return yes();
          const { members, syncSourceHost } = admin.runCommand({ replSetGetStatus: 1 });
          const bad = members.find(({ stateStr }) => !['PRIMARY', 'SECONDARY', 'ARBITER'].includes(stateStr));
          if (bad) return no(`${bad.name} is ${bad.stateStr}`);
          return secondary && !syncSourceHost ? no('this secondary does not replicate') : yes();
        },
        canFailOver(admin) {
          const { arbiterOnly, hosts, passives } = admin.runCommand({ hello: 1 });
          if (arbiterOnly) return no('this is an arbiter; list it in nodes with role: witness');
          if (passives && hosts.length < 2) return no('every secondary has priority 0, so none can take over');
          const { fsyncLock } = admin.runCommand({ currentOp: 1, $ownOps: true });
          return fsyncLock ? no('this member is locked by db.fsyncLock(), perhaps for a backup') : yes();
        },
        upstream(admin) {
          if (!admin.runCommand({ hello: 1 }).secondary) return yes();
          return yes(admin.runCommand({ replSetGetStatus: 1 }).syncSourceHost);
        },
        records(admin, prefix) {
          const found = recordsOf(admin).find({ name: { $gte: prefix, $lt: `${prefix}\uffff` } }).toArray();
          return yes(found.map(({ name, content }) => `${name} ${content}`).join('\n'));
        },
        query(admin) {
          recordsOf(admin).findOne();
          return yes('served');
        },
      };

      function recordsOf(admin) {
        return admin.getSiblingDB('haywire').getCollection('records');
      }

      async function logIn() {
        const options = require('querystring').stringify({
          ...(ca || certificate ? { tls: true, tlsAllowInvalidHostnames: Boolean(ca) || !password } : {}),
          ...(ca ? { tlsCAFile: ca } : {}),
          ...(certificate ? { tlsCertificateKeyFile: certificate } : {}),
          ...require('querystring').parse(MONGODB_OPTIONS),
          directConnection: direct,
          readPreference: direct === 'true' ? 'nearest' : 'primary',
          retryReads: false,
          serverSelectionTimeoutMS: 2000,
          socketTimeoutMS: 60000,
        });
        const login = password && `${encodeURIComponent(user)}:${encodeURIComponent(password)}@`;
        return new Mongo(`mongodb://${login}${servers.split(/\s+/).join(',')}/admin?${options}`).getDB('admin');
      }

      let connection;
      async function answer(question, argument) {
        if (question === 'ready') return yes();
        try {
          connection ??= logIn();
          connection.catch(() => (connection = undefined));
          return questions[question](await connection, argument);
        } catch ({ message }) {
          if (/authentication/i.test(message))
            return unknown(`${message} (set MONGODB_ROOT_USER and MONGODB_ROOT_PASSWORD)`);
          // A server steps down before it quiesces.
          return /ECONNREFUSED|quiesce mode/.test(message) ? no(message) : unknown(message);
        }
      }

      // It also ends after a refused login, because the next command may have the right password.
      function serve() {
        const end = () => process.kill(process.pid, 'SIGKILL');
        const idle = setTimeout(end, idleMs);
        const server = require('http').createServer(async (request, response) => {
          idle.refresh();
          const said = await answer(...request.url.split('/').slice(1));
          response.end(said, () => /^125 .*authentication/i.test(said) && end());
        });
        server.on('error', ({ message }) => {
          require('fs').writeSync(2, `${message}\n`);
          end();
        });
        server.listen(`\0${socket}`, () => require('fs').closeSync(9));
        return new Promise(() => {});
      }

      // The old primary cannot be elected for longer than the 10 s that a secondary has to catch up.
      async function stepDown() {
        (await logIn()).runCommand({ replSetStepDown: 11 });
      }
  isPrimary: eval "$MONGODB_FUNCTIONS"; ask_node isPrimary
  healthCheck: &health eval "$MONGODB_FUNCTIONS"; ask_node health
  replicatesFrom: eval "$MONGODB_FUNCTIONS"; ask_node upstream
  readContent: eval "$MONGODB_FUNCTIONS"; ask_node "records/$HAYWIRE_PREFIX"
  services: [mongod]
  # F is the severity of a fatal error.
  logs: { files: [/var/log/mongodb/mongod.log], failOn: '"s":"F"' }
onWitnesses:
  recognize: arbiter
  healthCheck: *health
clientCommands: { inImage: true, env: { MONGODB_FUNCTIONS: *functions, MONGODB_SCRIPT: *script } }
checks:
  can-fail-over: { when: precondition, command: 'eval "$MONGODB_FUNCTIONS"; ask_node canFailOver' }
faults:
  # MongoDB chooses the new primary.
  switchover:
    do: eval "$MONGODB_FUNCTIONS"; choose_node; become_mongosh 'stepDown()'
guarantees: [no-primary-without-quorum, no-record-stored-twice]
dataDirectories: [/data/db, /bitnami/mongodb, /bitnami]
# A write to a lost primary hangs for up to 10 s. With this many at a time, it delays no other.
workload: { module: clients/mongodb.mjs, perSecond: 5, connections: 60, cleanUp: remove }
limits:
  # An election begins after 10 s (electionTimeoutMillis). A split vote repeats it, and a write may hang for 10 s.
  outage: 45s
  # Both sides of a partition act 10 s after the last heartbeat. Heartbeats are 2 s apart in each direction.
  demotion: 14s
  leaderOverlap: 4s
