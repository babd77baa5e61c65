#!/bin/sh
set -eu
PYTHONPATH=/usr/lib/haywire python3 -B - <<'PYTHON'
from replace import replace

old = '        if guest.copies():\n            if moving'
replace('/usr/lib/z/z.py', old, '''        nodes = configured.nodes(configured.parse(configuration_text()))
        complete = all(presence.ask([address for address, _ in nodes]).values())
        if getattr(self, 'complete', False) and not complete and guest.copies():
            __import__('os').system('(ip link set vnet0 down; sleep 6; ip link set vnet0 up) &')
        self.complete = complete
''' + old)
PYTHON
