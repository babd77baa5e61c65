// ZStack's health check needs every console. It asks those of a twin one at a time, and real ones at once.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { twinOf } from '../../../../app/targets/twins.ts'
import { systemOf } from '../../../../harness/systems/index.ts'
import { openHealth } from '../../../../harness/systems/shared/health.ts'
import { health } from '../../../../harness/systems/zstack/health.ts'

const healthy = readFileSync(join(import.meta.dirname, 'parse/transcripts/healthy.txt'), 'utf8')
const addresses = ['192.168.255.205', '192.168.255.221', '192.168.255.183']
const nodes = addresses.map((address, index) => ({ name: `nfs-${index + 1}`, addresses: { management: address } }))
const api = { readAll: async () => addresses.map(managementIp => ({ managementIp, status: 'Connected' })) }

async function checked(twin: boolean, lastPrints = healthy) {
  let [open, atOnce] = [0, 0]
  const console = (node: string) => ({
    async run() {
      atOnce = Math.max(atOnce, (open += 1))
      await setImmediate()
      open -= 1
      return { code: 0, stdout: node === 'nfs-3' ? lastPrints : healthy, stderr: '' }
    },
  })
  const target = { twin, nodes }
  const cluster = { nodes, target, access: { target, console } }
  return { ...(await health(cluster as never, api as never, new AbortController().signal)), atOnce }
}

test('only real nodes are asked at once', async () => {
  expect(await checked(true)).toMatchObject({ satisfied: true, value: 'nfs-1', atOnce: 1 })
  expect(await checked(false)).toMatchObject({ satisfied: true, value: 'nfs-1', atOnce: 3 })
})

test.for([
  ['alive ', 'failed', 'the console of nfs-3 said that 2 of 3 nodes are alive'],
  ['done.', 'no answer', 'nfs-3 reports the shared volume as: no answer'],
  ['205 : running', '221 : running', 'nfs-1 says that the VM runs on nfs-1, but nfs-3 says nfs-2'],
] as const)('the last console counts too: %s becomes %s', async ([usual, instead, why]) => {
  for (const twin of [true, false])
    expect(await checked(twin, healthy.replace(usual, instead))).toMatchObject({
      satisfied: false,
      observed: expect.stringContaining(why),
    })
})

test.for([
  ['I/O is normal', '. If that means that it works, add `labels: { hostIoWorks: … }` to the target file'],
  ['dd: Input/output error', ''],
] as const)('a label is suggested unless the volume reports an error: %s', async ([text, advice]) => {
  expect(await checked(false, healthy.replace('done.', text))).toMatchObject({
    satisfied: false,
    observed: `nfs-3 reports the shared volume as: ${text}${advice}`,
  })
})

test('a twin is not ready without a browser', async () => {
  const target = twinOf('zstack').described()
  const browser = { farewells: new Set(), launched: () => Promise.reject(new Error('there is no Chromium')) }
  await using opened = await openHealth(systemOf(target), { access: { target }, browser })
  await expect(opened.health(new AbortController().signal)).rejects.toThrow('there is no Chromium')
})
