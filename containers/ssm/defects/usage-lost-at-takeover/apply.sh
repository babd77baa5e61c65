#!/bin/sh
# A server that becomes active forgets which licences the products use.
set -eu
web=/usr/lib/ssm/web
cat >> $web/licensing.py <<'PYTHON'


def at_start():
    with store.note() as cursor:
        cursor.execute('delete from usage')
PYTHON
sed -i 's/^    server.run()/    import licensing; licensing.at_start()\n&/' $web/app.py
grep -q at_start $web/app.py
