#!/bin/sh
URL=http://10.94.2.200/ exec ../keepalived/client.sh "$@"
