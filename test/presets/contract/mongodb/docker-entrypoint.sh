#!/bin/sh
# Runs MongoDB's programs as the server's user, as the official image does.
case $1 in mongo*) exec gosu mongodb "$@" ;; esac
exec "$@"
