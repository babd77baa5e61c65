// Healing a freeze gives a virtual machine back the time that it lost, and never sets a clock that is right.
import { expect, test } from 'vitest'
import { AccessError, type Shell } from '../../../../harness/access.ts'
import { freezeNode, freezeNodeKind } from '../../../../harness/faults/node/freeze-node.ts'
import { localShell } from '../../../local-shell.ts'
import { MemoryCluster } from '../../../memory-cluster.ts'
import { untilEnd } from '../../../until-end.ts'
import { inject } from '../sandbox.ts'

const node = 'primary-node'

/** Its `date` is a shell function over a clock that runs `lagMs` behind this host's, so no real clock is ever set. */
function virtualMachine({ maySet = true } = {}): { access: MemoryCluster; clock: { lagMs: number; steps: number } } {
  const clock = { lagMs: 0, steps: 0 }
  const run: Shell['run'] = async command => {
    if (access.frozen.has(node)) throw new AccessError('timeout', `${node} does not answer`)
    const nowMs = Date.now() - clock.lagMs
    const set = maySet ? 'echo "set $2"' : 'echo "date: cannot set date" >&2; false'
    const date = `date() { if [ "$1" = -s ]; then ${set}; else echo ${Math.round(nowMs)}000000; fi; }`
    const result = await localShell.run(`${date}\n${command}`)
    const [, seconds] = /^set @(.*)$/m.exec(result.stdout) ?? []
    if (seconds !== undefined) {
      clock.lagMs -= Number(seconds) * 1000 - nowMs
      clock.steps += 1
    }
    return result
  }
  const access: MemoryCluster = new MemoryCluster({ root: { ...localShell, run } })
  return { access, clock }
}

/** As if the freeze had begun ten minutes ago. */
const longFreeze: typeof freezeNodeKind = {
  ...freezeNodeKind,
  async prepare(...given) {
    const prepared = await freezeNodeKind.prepare!(...given)
    return { ...prepared, clock: { ...prepared.clock!, atMs: prepared.clock!.atMs! - 600_000 } }
  },
}

test('a clock that stood still is stepped forward', async () => {
  const { access, clock } = virtualMachine()
  const lease = await inject(access, longFreeze, freezeNode(node))
  clock.lagMs = 600_000
  await lease.heal()
  expect(clock.steps).toBe(1)
  expect(Math.abs(clock.lagMs)).toBeLessThan(5000)
})

test.each([
  ['right', 0],
  ['ahead', -600_000],
  ['further behind than the freeze was long', 600_000],
])('a clock that is %s is not set', async (_how, lagMs) => {
  const { access, clock } = virtualMachine()
  const lease = await inject(access, freezeNodeKind, freezeNode(node))
  clock.lagMs = lagMs
  await lease.heal()
  expect(clock).toEqual({ lagMs, steps: 0 })
})

test('a clock that cannot be set is reported as not healed', async () => {
  const { access, clock } = virtualMachine({ maySet: false })
  const lease = await inject(access, longFreeze, freezeNode(node))
  clock.lagMs = 600_000
  await expect(lease.heal()).rejects.toThrow(
    /is not healed: the clock of primary-node is \d+ ms behind after the freeze and could not be set/,
  )
})

test.each([
  ['an earlier release', {}],
  ['another machine', { clock: { harnessBoot: 'another', offsetMs: 9e12, errorMs: 1 } }],
])('the journal of %s thaws the node, sets no clock, and says so', async (_whose, parameters) => {
  const { access, clock } = virtualMachine()
  access.frozen.add(node)
  const context = { access, lease: 'a1b2', deadlineMs: 1000, signal: untilEnd(), armed: () => undefined }
  await freezeNodeKind.heal(parameters, node, context)
  expect(await freezeNodeKind.proveHealed(parameters, node, context)).toEqual({
    proven: true,
    evidence: 'a command on primary-node is answered; its clock could not be compared and may be behind',
  })
  expect(clock.steps).toBe(0)
})
