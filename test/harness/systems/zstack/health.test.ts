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

async function checked(twin: boolean, lastPrints = healthy, more = {}) {
  let [open, atOnce] = [0, 0]
  const console = (node: string) => ({
    async run() {
      atOnce = Math.max(atOnce, (open += 1))
      await setImmediate()
      open -= 1
      return { code: 0, stdout: node === 'nfs-3' ? lastPrints : healthy, stderr: '' }
    },
  })
  const target = { twin, nodes, ...more }
  const cluster = { nodes, target, access: { target, console } }
  return { ...(await health(cluster as never, api as never, new AbortController().signal)), atOnce }
}

test('only real nodes are asked at once', async () => {
  expect(await checked(true)).toMatchObject({ satisfied: true, value: 'nfs-1', atOnce: 1 })
  expect(await checked(false)).toMatchObject({ satisfied: true, value: 'nfs-1', atOnce: 3 })
})

test.for([
  ['alive ', 'failed', 'the console of nfs-3 said that 2 of 3 nodes are alive'],
  ['done.', 'dd: Input/output error', 'nfs-3 reports the shared volume as: dd: Input/output error'],
  ['205 : running', '221 : running', 'nfs-1 says that the VM runs on nfs-1, but nfs-3 says nfs-2'],
] as const)('the last console counts too: %s becomes %s', async ([usual, instead, why]) => {
  for (const twin of [true, false])
    expect(await checked(twin, healthy.replace(usual, instead))).toMatchObject({
      satisfied: false,
      observed: expect.stringContaining(why),
    })
})

const otherVolume = healthy.replace('done.', 'I/O is normal')

test('a cluster with an unreadable fact is not healthy until the target file reads it, or leaves it out', async () => {
  await expect(checked(false, otherVolume)).rejects.toMatchObject({ name: 'Unreadable', fact: 'zsha-status.volume' })
  const readings = { 'zsha-status.volume': { means: { works: ['I/O is normal', 'done'] } } }
  expect(await checked(false, otherVolume, { readings })).toMatchObject({ satisfied: true })
  const unwatched = { 'zsha-status.volume': 'not shown' }
  expect(await checked(false, otherVolume, { unwatched })).toMatchObject({ satisfied: true })
})

test('an unreadable fact does not hide one that is wrong', async () => {
  expect(await checked(false, otherVolume.replace('alive ', 'failed'))).toMatchObject({
    satisfied: false,
    observed: 'the console of nfs-3 said that 2 of 3 nodes are alive',
  })
})

test("the VM's node cannot be left out", async () => {
  await expect(checked(false, healthy, { unwatched: { 'zsha-status.vm-node': 'not shown' } })).rejects.toMatchObject({
    message: expect.stringContaining('every scenario needs zsha-status.vm-node'),
    isLeftOut: false,
  })
})

test('a twin is not ready without a browser', async () => {
  const target = twinOf('zstack').described()
  const browser = { farewells: new Set(), launched: () => Promise.reject(new Error('there is no Chromium')) }
  await using opened = await openHealth(systemOf(target), { access: { target }, browser })
  await expect(opened.health(new AbortController().signal)).rejects.toThrow('there is no Chromium')
})
