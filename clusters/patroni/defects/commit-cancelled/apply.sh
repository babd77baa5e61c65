#!/bin/sh
set -e
grep -q 'psql service=demo -q ' /usr/local/bin/set-register
# On SIGINT psql cancels its statement, as a driver does at its query timeout. The timer starts once psql has connected.
cat > /root/query-timeout.psql <<'END'
\! (sleep 0.5; kill -INT $PPID) >/dev/null 2>&1 &
END
sed -i 's|psql service=demo -q |&-f /root/query-timeout.psql |' /usr/local/bin/set-register
