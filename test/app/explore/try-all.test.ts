// The order in which an exploration tries sequences, and how it handles scripted failures.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Exploration } from '../../../app/explore/exploration.ts'
import { tryAll } from '../../../app/explore/explore.ts'
import { kindsFor } from '../../../app/explore/kinds.ts'
import { nextPrimary, sequences } from '../../../app/explore/sequence.ts'
import { pair } from '../../harness/systems/generic/pair.ts'
import { untilEnd } from '../../until-end.ts'

/** `breaks` returns the checks that a sequence fails; without any, the run is inconclusive. */
async function explored({
  turns,
  breaks = () => [],
  possible = kindsFor(pair),
  known = [],
  before = [],
  seed = 3,
  injected,
}) {
  const out = mkdtempSync(join(tmpdir(), 'haywire-explore-'))
  onTestFinished(() => rmSync(out, { recursive: true }))
  const record = new Exploration(out, seed)
  for (const found of known) record.addFound(found)
  for (const tried of before) record.add(tried)
  const interrupt = new AbortController()
  const said = []
  const play = async (name, sequence) => {
    if (name === `${seed}-${turns}`) interrupt.abort()
    const checks = breaks(sequence)
    const failures = (checks ?? []).map(check => ({ check, why: `${check} broke` }))
    const verdict = failures.length > 0 ? 'fail' : checks ? 'pass' : 'inconclusive'
    return { verdict, why: checks ? '' : 'no samples', failures, ...(verdict !== 'pass' && { injected }) }
  }
  await tryAll({
    target: { name: 'pair', system: pair.system, described: pair, up: () => Promise.reject(new Error('none')) },
    defects: [],
    seed,
    untilMs: performance.now() + 60_000,
    out,
    interrupts: { interrupted: interrupt.signal, abandoned: untilEnd(), stop: () => undefined },
    screen: { say: line => said.push(line) },
    record,
    possible,
    all: sequences(possible, 2),
    player: { play },
  })
  return { ...record.kept, out, said }
}

const has = (sequence, ...kinds) => sequence.some(({ does }) => kinds.includes(does))
const isOpening = ({ sequence }) =>
  sequence.every(({ to, forS }, index) => forS === (index % 2 === 0 ? 3 : 30) && to === (index === 0 ? 0 : nextPrimary))
const faultsOf = tried => tried.flatMap(({ sequence }) => sequence.map(({ does }) => does))

test('each fault first hits the primary by itself, short and long, in the order of the seed', async () => {
  const openings = Math.ceil(kindsFor(pair).length / 4)
  const { tried } = await explored({ turns: openings + 1 })
  expect(tried.map(isOpening)).toEqual([...Array(openings).fill(true), false])
  expect(faultsOf(tried.slice(0, -1)).toSorted()).toEqual([...kindsFor(pair), ...kindsFor(pair)].toSorted())
  expect((await explored({ turns: 1 })).tried[0]).toEqual(tried[0])
  expect((await explored({ turns: 1, seed: 4 })).tried[0]).not.toEqual(tried[0])
})

test('faults with an inconclusive result get one more try', async () => {
  const { tried } = await explored({ turns: 3, possible: ['power-off', 'isolation'], breaks: () => undefined })
  expect(tried.map(isOpening)).toEqual([true, true, false])
})

test.each([
  ['passes', [], 'not reproduced', undefined],
  ['is inconclusive', undefined, 'inconclusive: no samples', true],
])('a shorter sequence that %s is reported as that', async (_, others, outcome, isCut) => {
  const breaks = sequence => (sequence.length === 4 ? ['no-data-loss'] : others)
  const { said, found } = await explored({ turns: 2, possible: ['power-off', 'isolation'], breaks })
  const outcomes = said.filter((_, index) => said[index - 1]?.startsWith('trying: '))
  expect([new Set(outcomes), found[0].isCut]).toEqual([new Set([outcome, 'no-data-loss failed again']), isCut])
})

test('an interrupted sequence does not count as a try', async () => {
  const possible = ['power-off', 'isolation']
  const [opening] = (await explored({ turns: 1, possible })).tried
  const interrupted = { ...opening, verdict: 'interrupted' }
  const { tried } = await explored({ turns: 4, possible, before: [interrupted, interrupted] })
  expect(tried.slice(2).map(isOpening)).toEqual([true, false])
})

test('a failure does not hide another of the same check, and every second sequence avoids both', async () => {
  const { tried, found } = await explored({
    turns: 6,
    possible: ['power-off', 'isolation', 'freeze', 'stop'],
    breaks: sequence => (sequence.some(move => has([move], 'freeze', 'stop') && move.to !== 1) ? ['holders'] : []),
  })
  expect(faultsOf(found).toSorted()).toEqual(['freeze', 'stop'])
  expect(tried.map(({ verdict }) => verdict)).toEqual(['fail', 'fail', 'pass', 'fail', 'pass', 'fail'])
})

test('a check that is known to fail hides no other one beside it', async () => {
  const known = ['power-off', 'isolation'].flatMap(does =>
    [0, 1].map(to => ({
      check: 'logs',
      why: '',
      sequence: [{ does, to, afterS: 3, forS: 3 }],
      file: 'logs.ts',
      shortenedIn: 1,
    })),
  )
  const { found, out } = await explored({
    turns: 5,
    possible: ['power-off', 'isolation'],
    known,
    breaks: sequence => ['logs', ...(has(sequence, 'power-off') ? ['one', 'two'] : [])],
  })
  const [first] = found.slice(known.length)
  expect(first).toMatchObject({
    check: 'one',
    why: 'one broke',
    also: [{ check: 'logs' }, { check: 'two' }],
    sequence: [{ does: 'power-off', forS: 3 }],
  })
  expect(readFileSync(join(out, first.file), 'utf8')).toMatch(/^\/\/ Found by haywire explore: one failed\./)
})

test('a sequence that leaves a real cluster broken is a finding, and ends the exploration', async () => {
  const out = mkdtempSync(join(tmpdir(), 'haywire-explore-'))
  onTestFinished(() => rmSync(out, { recursive: true }))
  const record = new Exploration(out, 3)
  const play = vi.fn(async () => ({
    verdict: 'unhealed',
    why: 'n1 stays down',
    failures: [{ check: 'healed', why: '' }],
  }))
  const exploring = tryAll({
    target: { name: 'pair', system: pair.system, described: pair, real: pair },
    seed: 3,
    untilMs: performance.now() + 60_000,
    out,
    interrupts: { interrupted: untilEnd() },
    screen: { say: () => undefined },
    record,
    possible: ['power-off'],
    all: sequences(['power-off'], 2),
    player: { play },
  })
  await expect(exploring).rejects.toThrow(`stopped testing ${pair.name}: n1 stays down`)
  expect(play).toHaveBeenCalledOnce()
  expect(record.kept.found).toMatchObject([{ check: 'healed', shortenedIn: 0 }])
})

test('two checks that failed together are each shrunk to their own faults', async () => {
  const { found } = await explored({
    turns: 2,
    possible: ['power-off', 'isolation'],
    breaks: sequence => {
      if (!has(sequence, 'isolation')) return []
      return has(sequence, 'power-off') ? ['records', 'holders'] : ['holders']
    },
  })
  expect(found.slice(0, 2).map(({ check, sequence }) => [check, faultsOf([{ sequence }]).toSorted()])).toEqual([
    ['holders', ['isolation']],
    ['records', ['isolation', 'power-off']],
  ])
})

test('faults that a failed run never reached are not tested, and are not kept as its cause', async () => {
  const possible = ['power-off', 'isolation']
  const [first] = (await explored({ turns: 1, possible })).tried[0].sequence
  const breaks = sequence => (sequence.length === 4 ? ['a'] : [])
  const { tried, found } = await explored({ turns: 1, possible, breaks, injected: 1 })
  expect([tried[0].sequence, found[0].sequence]).toEqual([[first], [first]])
})

test('a fault that cannot be injected gets two tries, and the faults after it still get theirs', async () => {
  const possible = ['power-off', 'isolation']
  const [refused, other] = new Set(faultsOf((await explored({ turns: 1, possible })).tried))
  const breaks = sequence => (has(sequence, refused) ? undefined : [])
  const { tried } = await explored({ turns: 3, possible, breaks, injected: 1 })
  expect(tried.map(one => faultsOf([one]))).toEqual([[refused], [refused], [other, other]])
})
