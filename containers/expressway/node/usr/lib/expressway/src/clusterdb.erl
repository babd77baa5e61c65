%% The cluster's database: mnesia between the peers, over TLS on port 4372.
%%
%% Each peer keeps the shared configuration whole, in a table of its own (local_content): it serves and can be changed
%% whoever else is there, and `replication` copies the primary's. What all have in common is mnesia's schema, which
%% says who belongs to the database.
-module(clusterdb).
-behaviour(gen_server).

-export([start_link/0, is_new/0, own_node/1, others/0, is_entering/0, primary/0, is_joined/1]).
-export([admit_others/0, machine/0, cookie_for/2, join/2, leave/1]).
-export([rows/0, value/1, update/1, destroy/0]).
-export([init/1, handle_call/3, handle_cast/2, terminate/2]).

-define(TABLE, configuration).
%% Whose tables lie there: under another name mnesia starts without an error, and never loads them.
-define(MADE_FOR, "/mnt/harddisk/persistent/clusterdb-node").
-define(TABLES, "/mnt/harddisk/persistent/clusterdb").
%% Named on the virtual machine's command line, and read whenever distribution starts.
-define(TLS_OPTIONS, "/run/expressway/tls-options").
-define(LOAD_MS, 10_000).

start_link() ->
    gen_server:start_link({local, ?MODULE}, ?MODULE, [], []).

%% The other peers' nodes by the settings in effect. A peer that is not in the list itself has none.
others() ->
    Peers = settings:peers(active),
    Own = names:own_index(Peers),
    [names:node_of(Address) || {Index, Address} <- ranked(Peers), Own =/= none, Index =/= Own].

%% Whether this peer is to join others when its software starts next.
is_entering() ->
    Peers = settings:peers(saved),
    others() =:= [] andalso names:own_index(Peers) =/= none andalso length(ranked(Peers)) > 1.

%% Its node; that of this peer where it is alone.
primary() ->
    case ranked(settings:peers(active)) of
        [{Index, Address} | _] ->
            case names:own_index(settings:peers(active)) of
                Index -> node();
                _ -> names:node_of(Address)
            end;
        [] -> node()
    end.

%% The most senior first: the primary, then by number.
ranked(Peers) ->
    Primary = binary_to_integer(settings:active(["Alternates", "ConfigurationPrimary"])),
    Ranked = lists:sort([{Index =/= Primary, Index, Address} || {Index, Address} <- lists:enumerate(Peers)]),
    [{Index, Address} || {_, Index, Address} <- Ranked, Address =/= <<>>].

is_joined(Node) ->
    lists:member(Node, mnesia:system_info(running_db_nodes)).

%% What has to be the same in a cluster: all are Expressway-C or all are E, and none is smaller than the others.
machine() -> {settings:installed("ROLE", "C"), settings:installed("PLATFORM", "Medium")}.

%% By its schema's cookie a database is known: a peer that is not told it stays outside.
cookie_for(Node, Machine) ->
    case {lists:member(Node, others()), machine(), is_on_disk()} of
        {true, Machine, true} -> {ok, mnesia:table_info(schema, cookie)};
        {true, Machine, false} -> {refused, damaged};
        {true, Other, _} -> {refused, Other};
        {false, _, _} -> {refused, not_in_the_list}
    end.

%% Where TLS verifies, a peer that dials in is asked for its name only by a list of those that may.
admit_others() ->
    [net_kernel:allow(others()) || settings:tls_verify(active) =:= <<"Enforcing">>],
    ok.

%% No longer a peer of this one.
leave(Node) -> erlang:disconnect_node(Node).

%% Makes this peer and a connected one members of one database; `Cookie` is that of the other's schema.
join(Node, Cookie) ->
    gen_server:call(?MODULE, {join, Node, Cookie}, infinity).

%% [{Path, Value}]
rows() ->
    [{Path, Value} || {_, Path, Value} <- with_table(fun() -> ets:tab2list(?TABLE) end)].

value(Path) ->
    [Value || {_, _, Value} <- with_table(fun() -> ets:lookup(?TABLE, Path) end)].

%% `Decide` is given all rows and says what changes, as {Path, Value} or {Path, delete}, and what is returned. All of it
%% is done or nothing, and it is on the disk then: whoever is killed has no mix. {error, Why} where the disk did not take it.
update(Decide) ->
    {atomic, {Before, Changes, Result}} = with_table(fun() ->
        case mnesia:transaction(fun() -> decided(Decide) end) of
            {aborted, {no_exists, _}} -> error(badarg);
            Done -> Done
        end
    end),
    %% mnesia keeps what it committed in memory for up to two seconds otherwise.
    case is_on_disk() andalso mnesia:sync_log() of
        {error, Why} ->
            {atomic, ok} = mnesia:transaction(fun() -> put_back(Before, Changes) end),
            {error, io_lib:format("~0p", [Why])};
        _ ->
            IsMapping = fun({Path, _}) -> lists:prefix(["Cluster", "AddressMapping"], Path) end,
            [address_mapping:keep() || lists:any(IsMapping, Changes)],
            Result
    end.

%% While the software is stopped: it starts with an empty database then.
destroy() ->
    file:delete(?MADE_FOR),
    file:del_dir_r(?TABLES).

decided(Decide) ->
    mnesia:lock({table, ?TABLE}, write),
    Rows = [{Path, Value} || {_, Path, Value} <- mnesia:match_object({?TABLE, '_', '_'})],
    {Changes, Result} = Decide(Rows),
    make(Changes),
    {Rows, Changes, Result}.

put_back(Before, Changes) ->
    make([{Path, proplists:get_value(Path, Before, delete)} || {Path, _} <- Changes]).

make(Changes) ->
    lists:foreach(fun({Path, delete}) -> mnesia:delete({?TABLE, Path});
                     ({Path, Value}) -> mnesia:write({?TABLE, Path, Value})
                  end, Changes).

%% While this peer joins a database it has no table for a moment.
with_table(Work) ->
    try
        Work()
    catch
        error:badarg ->
            ok = gen_server:call(?MODULE, wait, ?LOAD_MS),
            Work()
    end.

init([]) ->
    process_flag(trap_exit, true),
    ok = settings:activate(),
    Node = own_node(active),
    Kept = case made_for() of
        [Node] -> in_place;
        [Former] -> taken_out(Former);
        [] -> []
    end,
    distribute(Node),
    open(Kept),
    {ok, none}.

handle_call(wait, _From, State) ->
    {reply, ok, State};
handle_call({join, Node, Cookie}, _From, State) ->
    Done = case {mnesia:table_info(schema, cookie), is_on_disk() andalso is_most_senior(Node)} of
        {Cookie, _} -> merge(Node);
        {_, true} -> move_to(Node);
        %% The other will come to this one.
        {_, false} -> waits
    end,
    {reply, Done, State}.

handle_cast(_, State) ->
    {noreply, State}.

terminate(_Reason, _State) ->
    case init:get_status() of
        %% The whole virtual machine ends: it stops both itself, and would wait for this call.
        {stopping, _} -> ok;
        _ -> mnesia:stop(), net_kernel:stop()
    end.

%% Peers whose databases are not the same: the junior one leaves its own for that of the most senior one there is. Any
%% other would soon leave its own, too.
is_most_senior(Node) ->
    Peers = settings:peers(active),
    Own = names:own_index(Peers),
    Seniors = lists:takewhile(fun({Index, _}) -> Index =/= Own end, ranked(Peers)),
    There = [Senior || {_, Address} <- Seniors, Senior <- [names:node_of(Address)], lists:member(Senior, nodes())],
    case [Senior || Senior <- There, not connector:was_refused_by(Senior)] of
        [Node | _] -> true;
        _ -> false
    end.

%% What this peer is called by these settings, from its next start on. One that is alone has no address that others
%% know; one that keeps its address needs no DNS to know itself.
own_node(Kind) ->
    Peers = settings:peers(Kind),
    case [Node || Node <- made_for(), lists:member(names:address_of(Node), Peers)] of
        [Same] -> Same;
        [] -> case names:own_index(Peers) of
            none -> 'clusterdb@127.0.0.1';
            Index -> names:node_of(lists:nth(Index, Peers))
        end
    end.

%% Before its software has started for the first time.
is_new() -> made_for() =:= [].

made_for() ->
    case file:consult(?MADE_FOR) of
        {ok, Node} -> Node;
        {error, enoent} -> []
    end.

distribute(Node) ->
    certificates:use(),
    Mode = settings:tls_verify(active),
    Options = io_lib:format("~p.~n", [certificates:options(Mode)]),
    ok = file:write_file(?TLS_OPTIONS, Options),
    %% Given as a list, net_kernel would take a tick time of its own: a minute.
    {ok, _} = net_kernel:start(Node, #{name_domain => longnames}),
    erlang:set_cookie(node(), list_to_atom(settings:installed("CLUSTER_KEY", "clusterdb"))),
    admit_others().

open(in_place) ->
    mnesia:start(),
    case mnesia:wait_for_tables([?TABLE], ?LOAD_MS) of
        ok -> alarms:set(15005, false);
        _ -> open_without_disk()
    end;
open(Rows) ->
    delete(),
    ok = mnesia:create_schema([node()]),
    ok = mnesia:start(),
    {atomic, ok} = mnesia:create_table(?TABLE,
        [{attributes, [path, value]}, {local_content, true}, {disc_copies, [node()]}]),
    fill(Rows).

%% One that is not is nobody's: it is damaged.
is_on_disk() -> mnesia:system_info(use_dir).

%% The tables on the disk are damaged: they stay there for those who can repair them, and the peer serves without.
open_without_disk() ->
    alarms:set(15005, true),
    stop_after_failure(),
    application:set_env(mnesia, schema_location, ram),
    ok = mnesia:start(),
    {atomic, ok} = mnesia:create_table(?TABLE, [{attributes, [path, value]}, {local_content, true}]),
    application:unset_env(mnesia, schema_location).

%% After a fatal error some of mnesia's processes outlive the application, and would keep it from starting again.
stop_after_failure() ->
    mnesia:stop(),
    mnesia:lkill().

%% The rows of tables that were made for another name of this peer.
taken_out(Former) ->
    distribute(Former),
    open(in_place),
    Rows = rows_here(),
    stopped = mnesia:stop(),
    ok = net_kernel:stop(),
    Rows.

rows_here() -> ets:tab2list(?TABLE).

fill(Rows) ->
    {atomic, ok} = mnesia:transaction(fun() -> lists:foreach(fun mnesia:write/1, Rows) end),
    mnesia:sync_log(),
    ok = file:write_file(?MADE_FOR, io_lib:format("~p.~n", [node()])).

delete() ->
    file:delete(?MADE_FOR),
    ok = mnesia:delete_schema([node()]).

%% After a partition mnesia would keep replicated tables apart; there are none here that are not a peer's own.
merge(Node) ->
    case mnesia:change_config(extra_db_nodes, [Node]) of
        {ok, [Node]} -> ok;
        _ -> refused
    end.

%% Leaves the database that this peer had alone for that of a senior one. Where that fails it has its own again.
move_to(Node) ->
    Rows = rows_here(),
    stopped = mnesia:stop(),
    delete(),
    try
        %% It may know this peer from before: a machine that was installed anew.
        erpc:call(Node, mnesia, del_table_copy, [schema, node()], ?LOAD_MS),
        ok = mnesia:start(),
        {ok, [Node]} = mnesia:change_config(extra_db_nodes, [Node]),
        {atomic, ok} = mnesia:change_table_copy_type(schema, node(), disc_copies),
        {atomic, ok} = mnesia:add_table_copy(?TABLE, node(), disc_copies),
        %% Not earlier: until then that one may itself have moved to another, and have another key.
        system_key:take(erpc:call(Node, system_key, give, [], ?LOAD_MS)),
        fill(Rows)
    catch
        _:Reason ->
            stop_after_failure(),
            open(Rows),
            {failed, Reason}
    end.
