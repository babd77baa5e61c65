#!/bin/sh
set -e
echo 'fsync = off' > /etc/postgresql/15/main/conf.d/fsync.conf
