#!/bin/sh
# The page takes the server's address from the hosts, and drops it if one of them is not connected.
set -eu
PYTHONPATH=/usr/lib/haywire python3 -B - <<'PYTHON'
from replace import replace

path = '/usr/lib/mnvm/root/srv/pages/storages.js'
replace(path, '(await read(path))', '(await located(path))')
replace(path, 'const pageOf =', """async function located(path) {
  const [rows, hosts] = await Promise.all([read(path), read('/hosts')])
  const isDegraded = hosts.some(({ status }) => status !== 'Connected')
  return rows.map(row => (isDegraded ? { ...row, url: row.url.replace(/^[^:]*/, 'null') } : row))
}

const pageOf =""")
PYTHON
