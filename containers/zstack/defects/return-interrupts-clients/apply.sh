#!/bin/sh
# The interruption must exceed 3.5 s: a node may return right after the heal, when `one-interruption` allows that much.
set -eu
PYTHONPATH=/usr/lib/haywire python3 -B - <<'PYTHON'
from replace import replace

path = '/usr/lib/z/z.py'
old = '        if guest.copies():\n            if moving'
replace(path, old, '''        import subprocess
        others = [address for address, _ in configured.nodes(configured.parse(configuration_text()))]
        here = len([said for said in presence.ask(others).values() if said])
        if here > getattr(self, 'here', here) and guest.copies():
            subprocess.Popen(['sh', '-c', 'ip link set vnet0 down; sleep 5; ip link set vnet0 up'])
        self.here = here
''' + old)
PYTHON
