#!/bin/sh
# Lets the standby log in, which the image's own rule does not.
echo 'host replication all all md5' >> "$PGDATA/pg_hba.conf"
