#!/bin/sh
exec python3 -u /case/client.py "$@"
