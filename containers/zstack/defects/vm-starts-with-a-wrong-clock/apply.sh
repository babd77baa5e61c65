#!/bin/sh
# The image's epoch counts the VM's starts, so the first start has the right time.
set -eu
PYTHONPATH=/usr/lib/haywire python3 -B - <<'PYTHON'
from replace import replace

path = '/usr/lib/z/guest.py'
replace(path, 'import guest_login\n', 'import epoch\nimport guest_login\n')
old = '        **guest_login.files(),\n'
replace(path, old, old + "        'etc/epoch': epoch.stamped(configured.image(configuration)).encode(),\n")
old = 'keep ui.py &\n'
replace('/usr/lib/mnvm/root/init', old, '''if ! grep -q '^epoch 1 ' /etc/epoch; then
  date -s "@$(($(date +%s) - 3600))"
  (sleep 10; date -s "@$(($(date +%s) + 3600))") &
fi
''' + old)
PYTHON
