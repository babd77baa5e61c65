#!/bin/sh
# An application behind HAProxy.
URL=postgresql://postgres:postgres@haproxy:5000 exec ../postgres/client.sh "$@"
