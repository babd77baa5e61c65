// A new client pod runs before the old one goes, and one that cannot start is removed.
import { expect, test } from 'vitest'
import { quote } from '../../../../harness/access.ts'
import { moveClientsOff } from '../../../../harness/kubernetes/clients/move.ts'
import type { Pod } from '../../../../harness/kubernetes/objects.ts'
import { fakeKubectl, fakePod, type FakeKubectl } from '../fake-kubectl.ts'

const client = (number: number, status: Pod['status'] = {}): Pod =>
  fakePod(`client-${number}`, { metadata: { labels: { 'io.haywire.client': `${number}` } }, status })

/** client-1 runs on worker-1, and `next` appears once something has been created. */
function cluster(next: Pod): FakeKubectl & { changes: () => string[] } {
  const fake = fakeKubectl()
  fake.access.clients = { runsCommands: false, programs: [], hostAliases: [] }
  const list = (...items: Pod[]): string => `echo ${quote(JSON.stringify({ items }))}`
  fake.on('get pods', {
    script: `if grep -q kind "$here/inputs"; then ${list(client(1), next)}; else ${list(client(1))}; fi`,
  })
  for (const verb of ['create', 'exec', 'delete']) fake.on(`${verb} `, { stdout: '' })
  const changes = (): string[] =>
    fake.calls().flatMap(call => /^(exec|delete \w+) .*?client[-=](\d)/.exec(call)?.slice(1).join(' ') ?? [])
  return { ...fake, changes }
}

test('it moves only if it is on that worker, and avoids every worker that is off', async ({ signal }) => {
  const { target, changes, inputs } = cluster(client(2))
  await moveClientsOff(target, 'worker-0', signal)
  expect(changes()).toEqual([])
  await moveClientsOff(target, 'worker-1', signal)
  expect(changes()).toEqual(['exec 2', 'exec 1', 'delete jobs 1', 'delete pods 1'])
  expect(inputs().at(-1)).toMatch(/"Job".*"NotIn","values":\["worker-0"].*"NotIn","values":\["worker-1"]/)
})

test('it stays if no worker is left', async ({ signal }) => {
  const conditions = [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }]
  const { target, changes } = cluster(client(2, { phase: 'Pending', conditions, containerStatuses: [] }))
  await moveClientsOff(target, 'worker-1', signal)
  expect(changes()).toEqual(['delete jobs 2', 'delete pods 2'])
})

test('a refusal is reported after a modest pod was refused too', async ({ signal }) => {
  const { target, on, inputs, changes } = cluster(client(2))
  on('create ', { error: 'pod is forbidden: exceeded quota' })
  await expect(moveClientsOff(target, 'worker-1', signal)).rejects.toThrow(
    'the client pod cannot be moved off worker-1: kubectl: pod is forbidden: exceeded quota',
  )
  expect(inputs().map(manifest => manifest.includes('"runAsUser":65534'))).toEqual([false, true])
  expect(changes()).toEqual([])
})
