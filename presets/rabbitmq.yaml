# RabbitMQ. docs/clusters/presets.md says what it needs, and how to give it credentials.
system: generic
recognize: (^|/)rabbitmq(-server)?($|[ :@])|^RABBITMQ_(ERLANG_COOKIE|NODENAME)$
endpoints: { amqp: 'tcp://NODE:5672' }
onNodes:
  env:
    # holds EXPRESSIONS exits 0 if they give `ok` on this node. That needs neither a plugin nor a login.
    # rabbitmqctl takes about a second of CPU, but erl_call has no TLS and needs the cookie in a file.
    RABBITMQ_FUNCTIONS: |
      bytes() { printf '<<%s>>' "$(printf %s "$1" | od -An -v -tu1 | tr -d '\n' | sed 's/^ *//; s/  */,/g')"; }
      evaluate() {
        if command -v erl_call >/dev/null && [ -z "$RABBITMQ_CTL_ERL_ARGS$RABBITMQ_ERLANG_COOKIE" ]; then
          home=/var/lib/rabbitmq names=-sname
          [ -e $home/.erlang.cookie ] || home=$HOME
          [ "$RABBITMQ_USE_LONGNAME" != true ] || names=-name
          printf '%s\n' "$1" | HOME=$home erl_call -R $names "${RABBITMQ_NODENAME:-rabbit}" -e
        else
          rabbitmqctl -q eval "$1"
        fi
      }
      holds() {
        said=$(evaluate "
          Name = $(bytes "${RABBITMQ_QUEUE:-${HAYWIRE_WORKLOAD:+haywire}}"),
          IsGiven = ${#RABBITMQ_QUEUE} > 0, Vhost = $(bytes "${RABBITMQ_DEFAULT_VHOST:-/}"),
          case rabbit:is_running() of false -> not_running; true -> $ERLANG_DEFINITIONS, $1 end.")
        case $said in ok | '{ok, ok}') ;; *) echo "$said" >&2; return 1 ;; esac
      }
    # The primary leads the queue $RABBITMQ_QUEUE, or else that of the test data, or else the metadata store Khepri.
    # Until the client has declared its queue, the first member stands in. Leaders lists each node's view.
    ERLANG_DEFINITIONS: |
      Members = try rabbit_nodes:list_members() catch error:undef -> rabbit_nodes:all() end,
      Connected = [N || N <- Members, lists:member(N, [node() | nodes()])],
      Ask = fun(Nodes, M, F, A) -> element(1, rpc:multicall(Nodes, M, F, A, 2000)) end,
      Leaders = fun
        (Nodes) when Name == <<>> ->
          [L || L = {rabbitmq_metadata, _} <- Ask(Nodes, ra_leaderboard, lookup_leader, [rabbitmq_metadata])];
        (Nodes) ->
          lists:flatmap(fun
            ({ok, Q}) -> [case amqqueue:get_pid(Q) of P when is_pid(P) -> {classic, node(P)}; L -> L end];
            ({error, not_found}) when not IsGiven -> [{undeclared, lists:min(Members)}];
            (_) -> []
          end, Ask(Nodes, rabbit_amqqueue, lookup, [rabbit_misc:r(Vhost, queue, Name)]))
      end
  # A majority must name this node, because a partitioned leader goes on naming itself.
  isPrimary: |
    eval "$RABBITMQ_FUNCTIONS"
    holds 'Votes = fun(Nodes) -> length([N || {_, N} <- Leaders(Nodes), N == node()]) end,
      case Votes([node()]) == 1 andalso 2 * Votes(Connected) > length(Members) of
        true -> ok;
        false when Name == <<>> -> "does not lead Khepri; without Khepri, add workload or onNodes.env.RABBITMQ_QUEUE";
        false -> "does not lead the queue"
      end'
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
  logs: { units: [rabbitmq-server.service], failOn: wal_checksum_validation_failure|Segmentation fault }
clientCommands: { inImage: true }
faults:
  switchover:
    do: |
      eval "$RABBITMQ_FUNCTIONS"
      holds "{ok, Address} = inet:parse_address(binary_to_list($(bytes "$HAYWIRE_CANDIDATE_ADDRESS"))),
        [Next] = [N || N <- Connected, {ok, Links} <- Ask([N], inet, getifaddrs, []),
          lists:any(fun({_, Link}) -> lists:member({addr, Address}, Link) end, Links)],
        [{Group, _} = Leader] = Leaders([node()]),
        ra:transfer_leadership(Leader, {Group, Next})"
dataDirectories: [/var/lib/rabbitmq, /var/lib/rabbitmq/mnesia]
workload: { module: clients/rabbitmq.mjs, perSecond: 5, cleanUp: remove }
limits: { leaderOverlap: 0s }
