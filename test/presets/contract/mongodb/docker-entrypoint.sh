#!/bin/sh
# Runs the command as the server's user, as the official image does.
exec setpriv --reuid mongodb --regid mongodb --clear-groups "$@"
