// The file in which the twin's platform keeps its rows, over a suite that creates and deletes many zones.
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { python } from '../../python.ts'

const software = join(import.meta.dirname, '../../../containers/zstack/node/usr/lib/mnvm/root/srv')

const program = `import json, sys, tempfile
sys.path.insert(0, sys.argv[1])
from store import Store

with tempfile.TemporaryDirectory() as folder:
    path = folder + '/platform.jsonl'
    store = Store(path)
    store.put('hosts', {'uuid': 'host'})
    store.put('zones', {'uuid': 'first'})
    for scenario in range(10):
        for number in range(300):
            store.put('zones', {'uuid': str(number)})
        for number in range(300):
            store.delete('zones', str(number))
    store.put('zones', {'uuid': 'last'})
    rows = lambda store: {name: list(table) for name, table in store.tables.items()}
    print(json.dumps({'before': rows(store), 'after': rows(Store(path)), 'lines': len(open(path).readlines())}))`

test('deleted zones leave the file, and a restart finds every other row', async () => {
  const { before, after, lines } = (await python(program, [software], null)) as Record<string, unknown>
  expect(before).toEqual({ hosts: ['host'], zones: ['first', 'last'] })
  expect(after).toEqual(before)
  expect(lines).toBeLessThan(600)
})
