#!/bin/sh
set -e
# On SIGINT psql cancels its statement, as a driver does at its query timeout. The timer starts once psql has connected.
cat > /root/query-timeout.psql <<'END'
\! (sleep 0.5; kill -INT $PPID) >/dev/null 2>&1 &
END
# Only the writes of registers have a value.
cat > /usr/local/bin/psql <<'END'
#!/bin/sh
exec /usr/bin/psql ${HAYWIRE_VALUE:+-f /root/query-timeout.psql} "$@"
END
chmod +x /usr/local/bin/psql
