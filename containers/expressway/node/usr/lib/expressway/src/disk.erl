%% The disk with all that this peer keeps. When it is full mnesia goes on in memory.
-module(disk).

-export([where_room/1]).

-define(FOLDER, "/mnt/harddisk/persistent/").
%% In bytes: several times the largest configuration.
-define(ROOM, 4_000_000).

%% What `Change` returns, or {error, Why} where the disk could not keep what it changes.
where_room(Change) ->
    Trial = ?FOLDER ++ "trial-" ++ integer_to_list(erlang:unique_integer([positive])),
    Written = file:write_file(Trial, <<0:?ROOM/unit:8>>),
    file:delete(Trial),
    case Written of
        ok -> Change();
        {error, Why} -> {error, file:format_error(Why)}
    end.
