%% What administrators type for a path of names: in any case, joined or apart. `ResourceUsage` is `resource usage`.
-module(words).

-export([joined/1, after_name/2]).

joined(Words) -> string:lowercase(lists:append(Words)).

%% What remains of joined words after the name they begin with; nomatch where they begin otherwise.
%% Each read of the configuration calls this for every setting, so it stops at the first letter that differs.
after_name("", Rest) -> Rest;
after_name([$\s | Name], Joined) -> after_name(Name, Joined);
after_name([Upper | Name], Joined) when Upper >= $A, Upper =< $Z -> after_name([Upper - $A + $a | Name], Joined);
after_name([Letter | Name], [Letter | Joined]) -> after_name(Name, Joined);
after_name(_, _) -> nomatch.
