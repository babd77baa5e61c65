#!/bin/sh
exec python3 -u client.py "$@"
