#!/bin/sh
# The official image runs the server as its own user, and is compiled with protected mode off.
umask 077
[ "$1" != redis-server ] || exec setpriv --reuid redis --regid redis --clear-groups "$@" --protected-mode no
exec "$@"
