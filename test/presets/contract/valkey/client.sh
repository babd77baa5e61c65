#!/bin/sh
CLI=valkey-cli SENTINEL_PORT=26379 MASTER_NAME=myprimary PASSWORD=example exec ../redis/client.sh "$@"
