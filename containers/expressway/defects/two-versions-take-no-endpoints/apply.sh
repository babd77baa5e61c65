#!/bin/sh
set -eu
registrar=/usr/lib/expressway/src/registrar.erl
sed -i 's|maintenance_mode:is_on()} of|maintenance_mode:is_on() orelse lists:any(fun(#{id := Id}) -> Id =:= <<"20008">> end, alarms:own())} of|' $registrar
grep -q 20008 $registrar
