%% One Expressway: doors that stay open while it runs, and the part of the cluster that a restart begins anew.
%%
%%   expressway ── settings, alarms, sessions, web, console …  what administrators meet
%%       └── cluster ── clusterdb, connector, replication …    what a restart stops and starts
%%               └── services                                  what endpoints meet
-module(expressway).
-behaviour(application).
-behaviour(supervisor).

-export([start/2, stop/1, init/1]).
-export([restart/0, is_restarting/0, reboot/0, shutdown/0]).

%% What `boot` does once the software has ended.
-define(AFTERWARDS, "/run/expressway/afterwards").

start(_Type, _Arguments) ->
    ok = logger:add_handler(developer_log, eventlog, #{level => notice}),
    supervisor:start_link({local, ?MODULE}, ?MODULE, all).

stop(_State) ->
    ok.

init(all) ->
    {ok, {#{strategy => one_for_one, intensity => 10, period => 60},
          [worker(settings), worker(peer_names), worker(alarms), worker(sessions),
           #{id => cluster, type => supervisor, start => {supervisor, start_link, [?MODULE, cluster]}},
           worker(web), worker(console)]}};
init(cluster) ->
    {ok, {#{strategy => rest_for_one, intensity => 10, period => 60},
          [worker(Module) || Module <- [factory_reset, system_key, clusterdb, connector, replication] ++
              [gatekeeper, recovery, cluster_review, port_review]] ++
          [#{id => services, type => supervisor, start => {services, start_link, []}}]}}.

worker(Module) ->
    %% The database writes its tables out before it ends.
    #{id => Module, start => {Module, start_link, []}, shutdown => 10_000}.

%% Restarts the software: what was saved takes effect, sessions end, the other peers lose this one meanwhile.
restart() ->
    spawn(fun() ->
        ok = supervisor:terminate_child(?MODULE, cluster),
        sessions:end_all(),
        alarms:forget(),
        timer:sleep(settings:installed("RESTART_MS", 3000)),
        begin_anew()
    end),
    ok.

%% Until it succeeds: connections between peers may take seconds to end, and keep new ones from starting.
begin_anew() ->
    case supervisor:restart_child(?MODULE, cluster) of
        {ok, _} -> ok;
        {error, Reason} ->
            eventlog:developer("management", "management", "WARN", [{"Detail", "The software did not start"},
                {"Reason", io_lib:format("~0p", [Reason])}]),
            timer:sleep(1000),
            begin_anew()
    end.

is_restarting() ->
    whereis(replication) =:= undefined.

%% The whole machine, with SSH and the pages.
reboot() -> leave("reboot").

shutdown() -> leave("shutdown").

%% init:stop() alone would stop a restarted mnesia first, while the software still uses it.
leave(Afterwards) ->
    ok = file:write_file(?AFTERWARDS, Afterwards),
    spawn(fun() ->
        ok = supervisor:terminate_child(?MODULE, cluster),
        init:stop()
    end),
    ok.
