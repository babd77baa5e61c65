#!/bin/sh
# Only the counter in xStatus ResourceUsage is wrong: the lists and the capacity are not.
set -eu
status=/usr/lib/expressway/src/service_status.erl
sed -i 's/figures(usage:own(registrations))/figures(with_lost(usage:own(registrations)))/' $status
grep -q with_lost $status
cat >>$status <<'ERLANG'

with_lost({Current, Most, Total}) ->
    Lost = [Load || {{Node, registrations}, Load} <- ets:tab2list(usage), not lists:member(Node, nodes())],
    {Current + lists:sum(Lost), Most, Total}.
ERLANG
