// The twin's platform and its business VMs, with hosts that only exist in memory.
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { python } from '../../python.ts'

const software = join(import.meta.dirname, '../../../containers/zstack/node/usr/lib/mnvm/root/srv')

/** Hosts `a`, `b` and `c`, each with what runs there; both VMs are started on `a`. `body` says what happens then. */
const program = (body: string): string => `import asyncio, json, sys, tempfile
sys.path.insert(0, sys.argv[1])
import agent
from ha import Ha
from hosts import Hosts
from refused import Refused, failed
from settings import Settings
from store import Store

machines = {address: set() for address in 'abc'}
down, surely_gone = set(), set()
said = []

async def tell(address, path, said, patience):
    await asyncio.sleep(0.01)
    if address in down:
        raise OSError('silent')
    runs = machines[address]
    if path == '/vm/start':
        runs.add(said['vmInstanceUuid'])
    elif path == '/vm/stop':
        runs.discard(said['uuid'])
    elif path == '/vm/migrate':
        await asyncio.sleep(0.05)
        runs.remove(said['vmUuid'])
        machines[said['destHostIp']].add(said['vmUuid'])
    elif path == '/ha/scanhost':
        return {'result': 'failure' if said['ip'] in surely_gone else 'success'}
    return {'states': {uuid: 'Running' for uuid in runs}, 'storage': True}

agent.tell = tell

async def main():
    folder = tempfile.TemporaryDirectory()
    store = Store(folder.name + '/platform.jsonl')
    settings = Settings(store)
    hosts = Hosts(store, settings, list('abc'))
    vms = hosts.vms
    ha = Ha(store, settings, hosts, vms)
    uuids = {row['managementIp']: row['uuid'] for row in hosts.rows()}
    look = lambda: asyncio.gather(*(hosts.look(uuid, 1) for uuid in uuids.values()))
    tend = lambda: asyncio.gather(*(ha.revive(row['uuid']) for row in vms.all() if ha.is_wanted(row)))
    async def told():
        await look()
        places = {row['uuid']: ''.join(address for address in machines if row['uuid'] in machines[address]) for row in vms.all()}
        said.append({row['name']: [row['state'], places[row['uuid']]] for row in vms.all()})
    await look()
    for row in vms.all():
        await vms.start(row, uuids['a'])
${body.replaceAll(/^/gm, '    ')}

asyncio.run(main())
print(json.dumps(said))`

/** What the platform and the hosts reported about each VM, in each sample. */
const run = (body: string) => python(program(body), [software], null) as Promise<unknown[]>

test('a lost host keeps its VMs until the other hosts are sure that it has stopped them', async () => {
  const lost = `down.add('a')
await told()
await tend()
await told()
surely_gone.add('a'); machines['a'].clear()
await tend()
await told()
down.clear()
await told()`
  const [unsure, still, restarted, back] = await run(lost)
  expect(unsure).toEqual({ 'web-1': ['Unknown', 'a'], 'batch-1': ['Unknown', 'a'] })
  expect(still).toEqual(unsure)
  expect(restarted).toEqual({ 'web-1': ['Running', expect.stringMatching(/^[bc]$/)], 'batch-1': ['Unknown', ''] })
  expect(back).toEqual({ ...(restarted as object), 'batch-1': ['Stopped', ''] })
})

test('maintenance mode migrates VMs, or stops them if all hosts enter it at once', async () => {
  const maintain = `await hosts.change_state(uuids['a'], 'maintain')
await told()
await hosts.change_state(uuids['a'], 'enable')
await asyncio.gather(*(hosts.change_state(uuid, 'maintain') for uuid in uuids.values()))
await told()`
  const [moved, stopped] = await run(maintain)
  expect(moved).toEqual({
    'web-1': ['Running', expect.stringMatching(/^[bc]$/)],
    'batch-1': ['Running', expect.stringMatching(/^[bc]$/)],
  })
  expect(stopped).toEqual({ 'web-1': ['Stopped', ''], 'batch-1': ['Stopped', ''] })
})

test('what a host said before a VM was started there does not count', async () => {
  const late = `web = vms.all()[0]
await vms.stop(web)
asked = vms.deeds
await vms.start(vms.found(web['uuid']), uuids['b'])
vms.heard(uuids['b'], {}, asked)
await told()`
  expect(await run(late)).toEqual([{ 'web-1': ['Running', 'b'], 'batch-1': ['Running', 'a'] }])
})
