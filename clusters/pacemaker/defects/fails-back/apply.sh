#!/bin/sh
set -e
[ ! -e /var/lib/postgresql/15/main/standby.signal ] || exit 0
pcs constraint location db-clone rule role=Promoted score=500 '#uname' eq "$HAYWIRE_NODE"
