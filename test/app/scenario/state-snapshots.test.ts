// All that a cluster shows is read before the faults, and after them until it is the same.
import { expect, test, vi } from 'vitest'
import { differencesIn } from '../../../harness/checks/analysis/snapshots.ts'
import { readHistory } from '../../../harness/history/history.ts'
import { StateSnapshots, mayDifferIn } from '../../../app/scenario/state-snapshots.ts'
import { runFiles } from '../../run-files.ts'
import { simulateTime, timeStandsStill, untilEnd } from '../../until-end.ts'

const reading = { reading: 'alarms', called: 'the alarms', source: 'its manual', told: '' }

function watched(...shown) {
  const { folder, history } = runFiles()
  const asked = []
  const snapshots = new StateSnapshots({
    history,
    twin: true,
    mayDiffer: [],
    table: ['a', 'b'].map(node => ({ name: 'alarms', called: 'the alarms', node })),
    async read(entries, found) {
      const nodes = entries.map(({ node }) => node)
      asked.push(nodes.join(''))
      const next = shown.length > 1 ? shown.shift() : shown[0]
      for (const node of nodes) found({ ...reading, node, ...(next[node] ?? next) })
    },
  })
  const samples = () => readHistory(`${folder}/history.jsonl`)
  const told = () => samples().map(({ node, value }) => [value.at, node, value.facts ?? value.unread])
  return { faces: snapshots, told, asked, samples }
}

test('an alarm that goes is waited for, where it was seen', async () => {
  const gone = { facts: { Alarms: '' } }
  const { faces: snapshots, told, asked } = watched(gone, { a: gone, b: { facts: { Alarms: 'no peer' } } }, gone)
  await snapshots.before(untilEnd())
  await snapshots.after(untilEnd())
  expect(asked).toEqual(['ab', 'ab', 'b'])
  expect(told()).toEqual([
    ['before', 'a', { Alarms: '' }],
    ['before', 'b', { Alarms: '' }],
    ['after', 'a', { Alarms: '' }],
    ['after', 'b', { Alarms: '' }],
  ])
})

test('what failed twice before is not asked for again; a secret is compared, and not told', async () => {
  const Zones = 'Name: A, SIP Password: a, b, Port: 5061\nName: B, SIP Password: c'
  const {
    faces: snapshots,
    told,
    asked,
  } = watched(
    { a: { facts: { 'Admin password': 'x', Zones } }, b: { differs: 'no such page' } },
    { differs: 'no such page' },
    { facts: { 'Admin password': 'x', Zones } },
  )
  await snapshots.before(untilEnd())
  await snapshots.after(untilEnd())
  expect(asked).toEqual(['ab', 'b', 'a'])
  const [before, unread, after] = told()
  expect(before[2]['Admin password']).toMatch(/^secret [0-9a-f]{8}$/)
  expect(before[2].Zones.replaceAll(/secret [0-9a-f]{8}/g, 'SEALED')).toBe(
    'Name: A, SIP Password: SEALED, Port: 5061\nName: B, SIP Password: SEALED',
  )
  expect(unread).toEqual(['before', 'b', 'no such page'])
  expect(after[2]).toEqual(before[2])
})

test('what stays different is told in the end, and ends nothing', async () => {
  const { faces: snapshots, told } = watched({ facts: { Disk: 'healthy' } }, { differs: 'timeout' })
  await snapshots.before(untilEnd())
  timeStandsStill()
  const after = snapshots.after(untilEnd())
  await vi.advanceTimersByTimeAsync(61_000)
  await after
  expect(told().slice(2)).toEqual([
    ['after', 'a', 'timeout'],
    ['after', 'b', 'timeout'],
  ])
})

test('a clock may move only if the scenario says so', () => {
  const at = (aheadMs: number) => [{ t: 1, at: 'after' as const, ...reading, clock: { aheadMs, errorMs: 0 } }]
  expect(differencesIn(at(0), at(-5000), [])).toEqual([])
  expect(differencesIn(at(0), at(-6000), [])).toMatchObject([{ fact: 'clock', is: '6 s behind the test host' }])
  expect(differencesIn(at(0), at(-6000), [{ fact: ': clock$', why: 'the VM is paused' }])).toEqual([])
})

test('what this run makes may differ', () => {
  const mayDiffer = mayDifferIn(
    {},
    { mayDiffer: [] },
    { workload: { prefix: 'qa.lab', perSecond: 1, cleanUp: 'remove' } },
    'mxxrke',
  )
  const snapshot = (facts: Record<string, string>) => [{ t: 1, at: 'before' as const, ...reading, facts }]
  const differ = (facts: Record<string, string>) =>
    differencesIn(snapshot({ Rules: '1 deny' }), snapshot(facts), mayDiffer).map(({ fact }) => fact)
  expect(differ({ Rules: '1 deny\n2 qa.lab-7\n3 TEST mxxrke', 'qa.lab-8': 'Active' })).toEqual([])
  expect(differ({ Rules: '1 deny\n2 qaxlab-7', 'qaxlab-8': 'Active' })).toEqual(['Rules', 'qaxlab-8'])
})

test("what a scenario left unchanged is the next one's baseline, and a later change differs from it", async () => {
  const calm = { facts: { Alarms: '' } }
  const first = watched(calm).faces
  await first.before(untilEnd())
  const { faces: next, told, asked } = watched({ facts: { Alarms: 'no peer' } }, calm)
  await next.before(untilEnd(), await first.after(untilEnd()))
  expect([asked, told().map(([, , facts]) => facts)]).toEqual([[], [calm.facts, calm.facts]])
  await next.after(untilEnd())
  expect(asked).toEqual(['ab', 'ab'])
})

test.for([
  ['has changed on one node', { a: { facts: { Alarms: '' } }, b: { facts: { Alarms: 'no peer' } } }],
  ['no longer answers on one node', { a: { facts: { Alarms: '' } }, b: { differs: 'timeout' } }],
  ['has a clock', { facts: { Alarms: '' }, clock: { aheadMs: 0, errorMs: 1 } }],
])('a reading that %s is taken again on all nodes', async ([, after]) => {
  const { faces: snapshots } = watched({ facts: { Alarms: '' } }, after)
  await snapshots.before(untilEnd())
  simulateTime()
  expect(await snapshots.after(untilEnd())).toEqual([])
})

const partlyRead = { facts: {}, unreadable: [{ why: 'the alarms are unreadable' }] }

test('after the recovery, a reading with an unreadable fact is missing, not changed', async () => {
  const { faces: snapshots, told } = watched({ facts: { Alarms: '' } }, partlyRead)
  await snapshots.before(untilEnd())
  simulateTime()
  await snapshots.after(untilEnd())
  expect(told()).toContainEqual(['after', 'b', 'the alarms are unreadable'])
})

test('during a fault, an unreadable entry is read once, and is missing evidence', async () => {
  const { faces: snapshots, asked, samples } = watched({ facts: { Alarms: '' } }, partlyRead)
  await snapshots.before(untilEnd())
  await snapshots.during({ faulted: ['a'] }, untilEnd())
  expect(asked).toEqual(['ab', 'b'])
  expect(samples().map(({ value, error }) => error ?? value.unread)).toEqual([
    ...Array(3).fill(undefined),
    'the alarms are unreadable',
  ])
})

test('during a fault, an entry whose wording is not checked has answered', async () => {
  const leftOut = { told: '', facts: undefined, differs: 'other words', blind: true, isLeftOut: true }
  const { faces: snapshots, asked, samples } = watched({ facts: { Alarms: '' } }, leftOut)
  await snapshots.before(untilEnd())
  await snapshots.during({ faulted: ['a'] }, untilEnd())
  expect(asked).toEqual(['ab', 'b'])
  expect(samples().map(({ value, error }) => error ?? value.unread)).toEqual(Array(3).fill(undefined))
})
