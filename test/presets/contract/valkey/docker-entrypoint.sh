#!/bin/sh
# The official image runs the server as its own user, and is compiled with protected mode off.
umask 077
[ "$1" != valkey-server ] || exec setpriv --reuid valkey --regid valkey --clear-groups "$@" --protected-mode no
exec "$@"
