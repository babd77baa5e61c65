# RabbitMQ. docs/clusters/presets.md says what it needs, and how to give it credentials.
system: generic
recognize: (^|/)rabbitmq(-server)?($|[ :@])|^RABBITMQ_(ERLANG_COOKIE|NODENAME)$
endpoints:
  amqp: tcp://NODE:5672
  # Nodes accept connections while there is no leader, and AMQP cannot ask for one without changing the queue.
  leader: { command: 'eval "$RABBITMQ_FUNCTIONS"; serves', onAnyNode: true }
onNodes:
  env:
    # These functions need neither a plugin nor a login.
    RABBITMQ_FUNCTIONS: |
      # Of two variables, the second is Bitnami's.
      node=${RABBITMQ_NODENAME:-${RABBITMQ_NODE_NAME:-rabbit}}
      vhost=${RABBITMQ_DEFAULT_VHOST:-${RABBITMQ_VHOST:-/}}
      queue=${RABBITMQ_QUEUE:-${HAYWIRE_WORKLOAD:+haywire}}

      # Prints a text as an Erlang binary, which needs no quoting.
      bytes() {
        printf '<<%s>>' "$(printf %s "$1" | od -An -v -tu1 | tr -d '\n' | sed 's/^ *//; s/  */,/g')"
      }
      in_image=$(command -v in-container || echo env)
      for home in /var/lib/rabbitmq /opt/bitnami/rabbitmq/.rabbitmq "$HOME"; do
        if [ -e "$home/.erlang.cookie" ]; then break; fi
      done

      # with_erl_call PROGRAM EXPRESSIONS
      with_erl_call() {
        names=-sname runner=$in_image
        [ "$RABBITMQ_USE_LONGNAME" != true ] || names=-name
        [ -z "$RABBITMQ_ERLANG_COOKIE" ] || runner=with_cookie
        printf '%s\n' "$2" | HOME=$home "$runner" "$1" -R "$names" "$node" -e
      }
      # An option would show the cookie in the process list. The file must belong to the user who runs erl_call.
      with_cookie() {
        # shellcheck disable=SC2016 # The inner shell expands these.
        "$in_image" sh -c '
          folder=$(mktemp -d -p /dev/shm) || exit
          trap "rm -r $folder" EXIT
          trap exit TERM
          printf %s "$RABBITMQ_ERLANG_COOKIE" >"$folder/.erlang.cookie"
          HOME=$folder "$@"' sh "$@"
      }
      # Erlang's installer puts a link to erl on the PATH, but none to the erl_call beside it.
      find_erl_call() {
        # shellcheck disable=SC2016 # The inner shell expands this.
        erl=$("$in_image" sh -c 'readlink -f "$(command -v erl)"') && [ -x "${erl}_call" ]
      }
      # Before the broker's first start, rabbitmqctl would create a cookie that the broker cannot read.
      with_rabbitmqctl() {
        [ -e "$home/.erlang.cookie" ] || ! is_stopped || return
        rabbitmqctl -q eval "$1"
      }
      # rabbitmqctl takes about a second of CPU, but erl_call has no TLS, and reads no rabbitmq-env.conf.
      evaluate() {
        if [ -n "$RABBITMQ_CTL_ERL_ARGS" ]; then
          with_rabbitmqctl "$1"
        elif command -v erl_call >/dev/null; then
          with_erl_call erl_call "$1"
        elif ! { find_erl_call && with_erl_call "${erl}_call" "$1"; }; then
          with_rabbitmqctl "$1"
        fi
      }
      # A node that runs is registered with Erlang's port mapper.
      is_stopped() {
        case $(epmd -names 2>&1) in
          *"name ${node%@*} at"*) return 1 ;;
          *'up and running'* | *'Cannot connect'*) return 0 ;;
          *) return 1 ;;
        esac
      }
      # holds EXPRESSIONS: yes if they give `ok` on this node, no if they give anything else, and unknown if they fail.
      holds() {
        said=$(evaluate "
          Name = $(bytes "$queue"),
          IsGiven = ${#RABBITMQ_QUEUE} > 0,
          Vhost = $(bytes "$vhost"),
          case rabbit:is_running() of
            false -> {no, not_running};
            true -> $ERLANG_DEFINITIONS, case begin $1 end of ok -> ok; OtherResult -> {no, OtherResult} end
          end.") || :
        case $said in
          ok | '{ok, ok}') return 0 ;;
          '{no,'* | '{ok, {no,'*) code=1 ;;
          *) if is_stopped; then code=1; else code=125; fi ;;
        esac
        echo "$said" >&2
        return "$code"
      }
      # While Erlang looks up a lost peer in DNS, it serves clients but lets no tool in. So a timeout is unknown, unless
      # the AMQP port is silent too, which is curl's exit code 28.
      serves() {
        timeout 3 sh -c "$RABBITMQ_FUNCTIONS holds 'Leads()'" &
        wait $!
        code=$?
        [ $code = 124 ] || return $code
        # Erlang ignores SIGTERM while it starts. The pause lets with_cookie remove its folder.
        sleep 0.3
        kill -s KILL -- -$! 2>/dev/null || :
        curl -s -m 1 --noproxy '*' "http://127.0.0.1:${RABBITMQ_NODE_PORT:-5672}" >/dev/null
        if [ $? = 28 ]; then return 1; else return 125; fi
      }
    # The primary leads the queue $RABBITMQ_QUEUE, or else that of the test data, or else the metadata store Khepri.
    # While the test queue does not exist, the first member stands in.
    #
    # LeaderAt gives a node's view. It asks Raft, because Mnesia's record of a queue stays old until a lost node has
    # timed out. A majority must name this node, because a partitioned leader goes on naming itself. HasVotes returns as
    # soon as it does, without waiting for a lost node.
    ERLANG_DEFINITIONS: |
      Members = try rabbit_nodes:list_members() catch error:undef -> rabbit_nodes:all() end,
      Connected = [N || N <- Members, lists:member(N, [node() | nodes()])],
      Ask = fun(Nodes, M, F, A) -> element(1, rpc:multicall(Nodes, M, F, A, 2000)) end,
      RaftLeaderAt = fun(Node, RaftGroup) -> erpc:call(Node, ra_leaderboard, lookup_leader, [RaftGroup], 2000) end,
      LeaderAt = fun
        (Node) when Name == <<>> -> RaftLeaderAt(Node, rabbitmq_metadata);
        (Node) ->
          case erpc:call(Node, rabbit_amqqueue, lookup, [rabbit_misc:r(Vhost, queue, Name)], 2000) of
            {error, not_found} when IsGiven -> undefined;
            {error, not_found} -> {undeclared, lists:min(Members)};
            {ok, Queue} ->
              case amqqueue:get_pid(Queue) of
                {RaftGroup, _} -> RaftLeaderAt(Node, RaftGroup);
                Pid -> {classic, node(Pid)}
              end
          end
      end,
      Leaders = fun(Nodes) -> [{G, L} || N <- Nodes, {G, L} <- [catch LeaderAt(N)], G /= 'EXIT'] end,
      NamesMe = fun(Node) -> case LeaderAt(Node) of {_, Named} -> Named == node(); undefined -> false end end,
      HasVotes = fun
        Count(0, _) -> true;
        Count(_, 0) -> false;
        Count(Needed, Open) ->
          receive
            {vote, true} -> Count(Needed - 1, Open - 1);
            {vote, _} -> Count(Needed, Open - 1)
          end
      end,
      HasMajority = fun() ->
        Counter = self(),
        [spawn(fun() -> Counter ! {vote, catch NamesMe(N)} end) || N <- Connected],
        HasVotes(length(Members) div 2 + 1, length(Connected))
      end,
      Leads = fun() ->
        case NamesMe(node()) andalso erpc:call(node(), HasMajority, 5000) of
          true -> ok;
          false when Name /= <<>> -> "does not lead the queue";
          false -> "does not lead Khepri; without Khepri, add workload or onNodes.env.RABBITMQ_QUEUE"
        end
      end
  isPrimary: eval "$RABBITMQ_FUNCTIONS"; holds 'Leads()'
  healthCheck: |
    eval "$RABBITMQ_FUNCTIONS"
    holds 'Running = length([yes || true <- Ask(Connected, rabbit, is_running, [])]),
      Partitions = try rabbit_node_monitor:partitions() catch error:undef -> [] end,
      Alarms = rabbit_alarm:get_alarms(),
      if
        length(Members) < 2 -> "the node is in no cluster";
        Running < length(Members) -> "a member is not running";
        Partitions /= [] -> {partitioned_from, Partitions};
        Alarms /= [] -> {alarms, Alarms};
        true -> ok
      end'
  services: [beam.smp]
  logs:
    units: [rabbitmq-server.service, rabbitmq.service]
    files: [/var/log/rabbitmq/*.log]
    failOn: wal_checksum_validation_failure|Segmentation fault
clientCommands:
  inImage: true
  env:
    # The variables of the official image, then Bitnami's, then the configuration, where the operator keeps the login.
    RABBITMQ_LOGIN: |
      configured() {
        file=${RABBITMQ_CONFIG_FILE:-/etc/rabbitmq/rabbitmq}
        grep -hs "^ *$1 *=" "${file%.conf}.conf" "${RABBITMQ_CONFIG_FILES:-/etc/rabbitmq/conf.d}"/*.conf |
          sed "s/^[^=]*= *//; s/[[:space:]]*\$//; s/^'\(.*\)'\$/\1/" |
          tail -n 1
      }
      user=${RABBITMQ_DEFAULT_USER:-${RABBITMQ_USERNAME:-$(configured default_user)}}
      password=${RABBITMQ_DEFAULT_PASS:-$RABBITMQ_PASSWORD}
      : "${password:=${RABBITMQ_PASSWORD_FILE:+$(cat "$RABBITMQ_PASSWORD_FILE")}}"
      : "${password:=$(configured default_pass)}"
      if [ "$BITNAMI_APP_NAME" = rabbitmq ]; then
        : "${user:=user}" "${password:=bitnami}"
      fi
      : "${user:=guest}" "${password:=guest}"
faults:
  switchover:
    do: |
      eval "$RABBITMQ_FUNCTIONS"
      holds "{ok, Address} = inet:parse_address(binary_to_list($(bytes "$HAYWIRE_CANDIDATE_ADDRESS"))),
        [Next] = [N || N <- Connected, {ok, Links} <- Ask([N], inet, getifaddrs, []),
          lists:any(fun({_, Link}) -> lists:member({addr, Address}, Link) end, Links)],
        [{Group, _} = Leader] = Leaders([node()]),
        ra:transfer_leadership(Leader, {Group, Next})"
dataDirectories: [/var/lib/rabbitmq, /var/lib/rabbitmq/mnesia, /bitnami/rabbitmq/mnesia]
workload: { module: clients/rabbitmq.mjs, perSecond: 5, connections: 12, cleanUp: remove }
limits:
  # A silent node is dropped after 45 to 75 s (net_ticktime). An election and a new connection follow.
  outage: 100s
  leaderOverlap: 0s
