// What a scenario can rely on when a fault has no effect, cannot be undone, or is undone by another process.
import { messageOf } from '../../../harness/text/error-text.ts'
import { expect, test, vi } from 'vitest'
import type { Fault, FaultKind, Proof } from '../../../harness/fault.ts'
import { healRun } from '../../../harness/leases/heal.ts'
import { openLeases } from '../../../harness/leases/journal.ts'
import { Leases, NotProven, type Lease, type LeasePace } from '../../../harness/leases/lease.ts'
import { MemoryCluster, memoryTarget } from '../../memory-cluster.ts'
import { runFiles, type RunFiles } from '../../run-files.ts'
import { untilEnd } from '../../until-end.ts'

/** A switch that can be on or off, and that can be broken in every way. */
class Switch {
  readonly log: string[] = []
  broken: Partial<Record<'prepare' | 'inject' | 'prove' | 'inForce' | 'heal' | 'proveHealed', string>> = {}

  kind(name = 'switch'): FaultKind {
    const step = (what: keyof Switch['broken'], node: string): void => {
      this.log.push(`${what} ${node}`)
      const why = this.broken[what]
      if (why !== undefined && what !== 'prove' && what !== 'proveHealed') throw new Error(why)
    }
    const proof = (what: 'prove' | 'proveHealed', node: string): Proof => {
      step(what, node)
      const why = this.broken[what]
      return why === undefined ? { proven: true, evidence: `${what} saw it` } : { proven: false, why }
    }
    return {
      name,
      what: 'A switch.',
      effect: () => 'hurt',
      needs: [],
      prepare: async (parameters, node) => {
        step('prepare', node)
        return parameters
      },
      inject: async (_parameters, node) => {
        step('inject', node)
        return 'click'
      },
      prove: async (_parameters, node) => proof('prove', node),
      inForce: async () =>
        this.broken.inForce === undefined
          ? { proven: true, evidence: 'still turned' }
          : { proven: false, why: this.broken.inForce },
      heal: async (_parameters, node) => {
        step('heal', node)
        return 'clack'
      },
      proveHealed: async (_parameters, node) => proof('proveHealed', node),
      undo: (_parameters, node, lease) => `turn ${node} back (${lease})`,
    }
  }
}

function set(): { device: Switch; leases: Leases; files: RunFiles; kinds: Record<string, FaultKind> } {
  const device = new Switch()
  const files = runFiles()
  const kinds = { switch: device.kind() }
  return { device, files, kinds, leases: new Leases({ access: new MemoryCluster(), ...files, kinds }) }
}

const turn = (node: string): Fault => ({ kind: 'switch', node, parameters: {}, title: `turn ${node}` })

test('where only one node may be lost, a second is not touched until the first is healed', async () => {
  const { device, files, kinds } = set()
  const access = new MemoryCluster({ target: { ...memoryTarget, mayLose: 'one node' } })
  const leases = new Leases({ access, ...files, kinds })
  const first = await leases.inject(turn('a'))
  await leases.inject(turn('a'))
  await expect(leases.inject(turn('b'))).rejects.toThrow(
    'turn b: not injected, because a and b would be broken at once, and the target may lose only one node at a time (`blastRadius: full-outage` allows more)',
  )
  expect(device.log.filter(step => step.endsWith('b'))).toEqual([])
  await first.heal()
  await leases.healAll()
  await leases.inject(turn('b'))
  expect(device.log.at(-1)).toBe('prove b')
})

test('a lease has the product’s output, and heals at the end of its scope', async () => {
  const { device, leases, files } = set()
  {
    await using lease = await leases.inject(turn('a'))
    expect(lease.said).toBe('click')
    await lease.heal()
    expect(lease.saidAtHeal).toBe('clack')
  }
  expect(device.log).toEqual(['prepare a', 'inject a', 'prove a', 'heal a', 'proveHealed a'])
  expect(files.faults().map(({ phase, detail }) => [phase, detail?.replace(/\d+ ms/, 'N ms')])).toEqual([
    ['requested', 'turn a'],
    ['proven', 'prove saw it'],
    ['healed', 'after N ms'],
    ['proven-healed', 'proveHealed saw it'],
  ])
})

test('a fault that cannot be prepared is never done, and leaves nothing to heal', async () => {
  const { device, leases, files } = set()
  device.broken = { prepare: 'a is off already' }
  await expect(leases.inject(turn('a'))).rejects.toThrow(new NotProven('turn a: not injected: a is off already'))
  expect(device.log).toEqual(['prepare a'])
  expect(openLeases(files.journal.read())).toEqual([])
  expect(await leases.healAll()).toEqual({ left: [], lapsed: [] })
})

test.each([
  [
    'does not bite',
    { prove: 'no packet was counted' },
    'turn a: not proven, so the result is inconclusive: no packet was counted',
  ],
  [
    'breaks half-way',
    { inject: 'nft: syntax error' },
    'turn a: not proven, so the result is inconclusive: nft: syntax error',
  ],
])('a fault that %s is healed at once, and is inconclusive', async (_how, broken, message) => {
  const { device, leases, files } = set()
  device.broken = broken
  const error = await leases.inject(turn('a')).catch((error: unknown) => error)
  expect(error).toBeInstanceOf(NotProven)
  expect((error as Error).message).toBe(message)
  expect(device.log.slice(-2)).toEqual(['heal a', 'proveHealed a'])
  expect(files.phases()).toEqual(['requested switch', 'healed switch', 'proven-healed switch'])
  expect(files.faults().map(({ effect }) => effect)).toEqual(['hurt', undefined, undefined])
  expect(openLeases(files.journal.read())).toEqual([])
})

test.each([
  ['fails', (): Promise<void> => Promise.reject(new Error('no space left on device'))],
  [
    'nobody ends',
    (signal?: AbortSignal): Promise<void> => new Promise(resolve => signal?.addEventListener('abort', () => resolve())),
  ],
])('a pause that %s keeps no fault in force', async (_how, talk) => {
  const { device, files, kinds } = set()
  const pace: LeasePace = {
    usualLength: '30min',
    before: async ({ does, signal }) => (does === 'heal' ? talk(signal) : undefined),
  }
  const leases = new Leases({ access: new MemoryCluster(), ...files, kinds, pace })
  const lease = await leases.inject(turn('a'))
  await Promise.all([lease.heal(), leases.healAll()])
  expect(device.log.slice(-2)).toEqual(['heal a', 'proveHealed a'])
  expect(openLeases(files.journal.read())).toEqual([])
})

test('faults are healed in reverse order, and those that cannot be are reported with manual instructions', async () => {
  const { device, leases, files, kinds } = set()
  await leases.inject(turn('a'))
  const stuck = await leases.inject(turn('b'))
  await leases.inject(turn('c'))
  kinds.switch = {
    ...device.kind(),
    heal: async (_parameters, node) => {
      device.log.push(`heal ${node}`)
      if (node === 'b') throw new Error('b hangs')
    },
  }
  device.log.length = 0
  expect(await leases.healAll()).toEqual({
    left: [`turn b is not healed: b hangs\n  by hand: turn b back (${stuck.id})`],
    lapsed: [],
  })
  expect(device.log).toEqual(['heal c', 'proveHealed c', 'heal b', 'heal a', 'proveHealed a'])
  expect(openLeases(files.journal.read()).map(({ fault }) => fault.node)).toEqual(['b'])

  kinds.switch = device.kind()
  expect(await leases.healAll()).toEqual({ left: [], lapsed: [] })
  expect(openLeases(files.journal.read())).toEqual([])
})

test('a heal that cannot be proven fails', async () => {
  const { device, leases } = set()
  const lease = await leases.inject(turn('a'))
  device.broken = { proveHealed: 'the table is still there' }
  await expect(lease.heal()).rejects.toThrow(
    `turn a is not healed: it was undone, but could not be proven gone: the table is still there\n  by hand: turn a back (${lease.id})`,
  )
})

test('calls at the same time heal once', async () => {
  const { device, leases } = set()
  const lease = await leases.inject(turn('a'))
  await Promise.all([lease.heal(), lease.heal(), leases.healAll()])
  expect(device.log.filter(line => line === 'heal a')).toHaveLength(1)
})

test('a fault that is still being done when everything is healed is not forgotten', async () => {
  const { device, leases, files, kinds } = set()
  const began = Promise.withResolvers<void>()
  kinds.switch = {
    ...device.kind(),
    inject: (_parameters, node, { signal }) =>
      new Promise((_, reject) => {
        device.log.push(`inject ${node}`)
        began.resolve()
        signal.addEventListener('abort', () => reject(signal.reason as Error))
      }),
  }
  const injected = leases.inject(turn('a'))
  const outcome = expect(injected).rejects.toThrow(
    'turn a: not proven, so the result is inconclusive: all faults are being healed',
  )
  await began.promise
  expect(await leases.healAll()).toEqual({ left: [], lapsed: [] })
  await outcome
  expect(device.log).toEqual(['prepare a', 'inject a', 'heal a', 'proveHealed a'])
  expect(openLeases(files.journal.read())).toEqual([])
})

test('nothing is injected while all faults are being healed, and again afterwards', async () => {
  const { device, leases, kinds } = set()
  await leases.inject(turn('a'))
  let refused: unknown
  kinds.switch = {
    ...device.kind(),
    heal: async () => {
      refused = await leases.inject(turn('b')).catch((error: unknown) => (error as Error).message)
    },
  }
  await leases.healAll()
  expect(refused).toBe('turn b: not injected, because all faults are being healed')
  await (await leases.inject(turn('b'))).heal()
})

test('a fault that the guardian has undone meanwhile makes the scenario inconclusive', async () => {
  const { leases, files, kinds } = set()
  const lease = await leases.inject(turn('a'), { for: '2s' })
  await healRun({ access: new MemoryCluster(), ...files, kinds, by: 'guardian' })
  await expect(lease.heal()).rejects.toThrow(
    new NotProven(
      'turn a: it reached its deadline of 2 s and was undone by the guardian, so later observations prove nothing. Set a longer deadline: inject(…, { for: … })',
    ),
  )
  expect(await leases.healAll()).toEqual({ left: [], lapsed: [] })
})

test('a fault that ended by itself is healed all the same, and the scenario is inconclusive', async () => {
  const { device, leases, files } = set()
  const lease = await leases.inject(turn('a'))
  device.broken = { inForce: 'somebody turned a back' }
  const early = (node: string): string =>
    `turn ${node}: it may have ended before it was healed (somebody turned ${node} back), so the result is inconclusive`
  await expect(lease.heal()).rejects.toThrow(new NotProven(early('a')))
  expect(device.log).toEqual(['prepare a', 'inject a', 'prove a', 'heal a', 'proveHealed a'])
  expect(openLeases(files.journal.read())).toEqual([])

  device.broken = {}
  await leases.inject(turn('b'))
  device.broken = { inForce: 'somebody turned b back' }
  expect(await leases.healAll()).toEqual({ left: [], lapsed: [early('b')] })
})

test('a fault that ended early is reported once: by heal(), or else at the end of its scope', async () => {
  const { device, leases } = set()
  const scope = async (work: (lease: Lease) => Promise<void>): Promise<void> => {
    device.broken = {}
    await using lease = await leases.inject(turn('a'))
    device.broken = { inForce: 'somebody turned a back' }
    await work(lease)
  }
  const lapsed = /^turn a: it may have ended before it was healed/
  await expect(scope(lease => lease.heal())).rejects.toSatisfy(
    (error: Error) => error instanceof NotProven && lapsed.test(error.message),
  )
  const both = await scope(() => Promise.reject(new Error('the VIP is silent'))).catch((error: unknown) =>
    messageOf(error),
  )
  expect(both).toMatch(/^the VIP is silent\nturn a: it may have ended/)
})

test('holds a fault for as long as it was asked to, counted from its proof', async () => {
  const { leases } = set()
  const lease = await leases.inject(turn('a'))
  const proven = performance.now()
  await lease.hold('150ms', untilEnd())
  // The proof came a little before this clock was read, and timers may be 1 ms early.
  expect(performance.now() - proven).toBeGreaterThan(100)
  await expect(lease.hold('1min', AbortSignal.abort(new Error('the test has ended')))).rejects.toThrow()
})

test('a full disk does not prevent healing, but prevents new faults', async () => {
  const { device, leases, files, kinds } = set()
  await leases.inject(turn('a'))
  const full = (): never => {
    throw new Error('ENOSPC: no space left on device, write')
  }
  vi.spyOn(files.journal, 'append').mockImplementation(full)
  vi.spyOn(files.history, 'append').mockImplementation(full)
  await expect(leases.inject(turn('b'))).rejects.toThrow(
    new NotProven('turn b: not injected: ENOSPC: no space left on device, write'),
  )
  expect(await leases.healAll()).toEqual({ left: [], lapsed: [] })
  expect(device.log).toEqual(['prepare a', 'inject a', 'prove a', 'heal a', 'proveHealed a'])
  // A heal that could not be recorded is repeated later.
  vi.restoreAllMocks()
  expect((await healRun({ access: new MemoryCluster(), ...files, kinds, by: 'heal' })).left).toEqual([])
})

test('follow-up actions of an aborted scenario are run by any healer', async () => {
  const { device, leases, files, kinds } = set()
  const restart = (node: string): Fault => ({ kind: 'restart', node, parameters: {}, title: `restart ${node}` })
  const stale = new Set(['a'])
  kinds.restart = { ...device.kind('restart'), inject: async (_parameters, node) => void stale.delete(node) }
  kinds.switch = { ...device.kind(), afterwards: async node => (stale.has(node) ? restart(node) : undefined) }
  for (const node of ['a', 'a', 'b']) await leases.inject(turn(node))
  expect(await leases.healAll()).toEqual({ left: [], lapsed: [] })
  expect(await leases.putInForce()).toEqual([])
  expect([...stale]).toEqual([])
  expect(files.faults().filter(({ fault }) => fault === 'restart')).toHaveLength(4)

  stale.add('b')
  await leases.inject(turn('b'))
  const writer = (): Promise<never> => Promise.reject(new Error('nothing was made'))
  expect(await healRun({ ...files, kinds, access: new MemoryCluster(), by: 'guardian', writer })).toMatchObject({
    left: [],
  })
  expect([...stale]).toEqual([])

  kinds.switch.afterwards = () => Promise.reject(new Error('nobody answers'))
  expect(await leases.putInForce()).toEqual(
    ['a', 'b'].map(
      node =>
        `turn ${node}: it was undone, but that may not have taken effect: nobody answers\n  by hand: turn ${node} back ()`,
    ),
  )
})

test('a cluster that another host has taken over gets no faults and no heals', async () => {
  const { device, files, kinds } = set()
  const now: { holder?: string } = {}
  const ownership = {
    confirm: async () => {
      // What has to be undone is known to others before it is done.
      expect(openLeases(files.journal.read()).length).toBeGreaterThan(0)
      if (now.holder !== undefined) throw new Error(`${now.holder} has the cluster`)
    },
    successor: async () => now.holder,
  }
  const leases = new Leases({ access: new MemoryCluster(), ...files, kinds, ownership })
  const first = await leases.inject(turn('a'))
  now.holder = 'another worker'
  await expect(leases.inject(turn('b'))).rejects.toThrow('turn b: not injected: another worker has the cluster')
  await first.heal()
  expect(device.log).toEqual(['prepare a', 'inject a', 'prove a', 'prepare b'])
  expect(openLeases(files.journal.read())).toEqual([])
})

test('a dead run is not healed if another host owns the cluster, but its processes are killed', async () => {
  const { device, files, kinds, leases } = set()
  await leases.inject(turn('a'))
  files.journal.append({ type: 'accounts', phase: 'begun', by: 'harness', prefix: 'x' })
  const report = await healRun({
    ...files,
    kinds,
    access: new MemoryCluster(),
    by: 'guardian',
    ownership: { confirm: () => Promise.reject(new Error('not asked')), successor: async () => 'another worker' },
    writer: () => Promise.reject(new Error('not asked')),
  })
  expect(report).toEqual({
    healed: ['turn a: left to another worker, who has the cluster now and healed it first'],
    left: [],
  })
  expect(device.log).toEqual(['prepare a', 'inject a', 'prove a'])
})
