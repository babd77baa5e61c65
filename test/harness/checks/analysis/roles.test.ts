// The checks of roles use every source, pass only with evidence, and are not weakened by a limit.
import { expect, test } from 'vitest'
import type { HistoryEvent } from '../../../../harness/history/history.ts'
import { phase, sample, sampleSeries } from '../literal.ts'
import { nodes, until, verdictOn, within, write, type Period, type Primaries } from '../primaries.ts'

/** `n1 0-12, n2 14-` says who is primary when. */
function terms(text: string): Pick<Required<Primaries>, 'primary'> {
  const primary: Record<string, Period[]> = {}
  for (const [node = '', from, to] of text.split(', ').map(term => term.split(/[ -]/)))
    (primary[node] ??= []).push([Number(from), to ? Number(to) : until])
  return { primary }
}

/** Polls every 2 s, which do not reach n1 in the given period. */
function polls(text: string, unreachable: Period = [0, 0]): HistoryEvent[] {
  const { primary } = terms(text)
  return nodes.flatMap(node =>
    sampleSeries(0, until, 2000, seconds => ({
      ...sample(seconds, 'word', { holds: within(seconds, ...(primary[node] ?? [])) }, { node, tookMs: 50 }),
      ...(node === 'n1' && within(seconds, unreachable) && { value: undefined, error: 'timeout' }),
    })),
  )
}

function verdictsOf(check: string, cases: [string, Primaries, string][]): void {
  test.each(cases)(`${check}: %s`, (_, told, verdict) => expect(verdictOn(check, told).verdict).toBe(verdict))
}

const failover = 'n1 0-12, n2 14-'
const unrecorded: Primaries = { silent: Object.fromEntries(nodes.map(node => [node, [0, Infinity]])) }
const isolated: Primaries = { faults: [['cut-off', 'n1', 10, 20]], more: polls(failover, [10, 20]) }
const frozen: Primaries = { faults: [['frozen', 'n1', 10, 50]], silent: { n1: [10, 50] }, limits: { letGoMs: 20_000 } }

verdictsOf('one-holder-at-a-time', [
  ['one poll in a gap of the record', { silent: { n1: [56, 64] }, more: polls(`${failover}, n1 60-61`) }, 'fail'],
  ['one poll that the record denies', { more: polls(`${failover}, n1 60-61`) }, 'fail'],
  ['polls that fill a long gap', { silent: { n3: [20, 60] }, more: polls(failover) }, 'pass'],
  ['polls alone that reach every node', { ...unrecorded, more: polls(failover) }, 'pass'],
  ['an isolated node with a record', isolated, 'pass'],
  ['the same, but its recorder never sees it as primary', { ...isolated, ...terms('n2 14-') }, 'unknown'],
  ['no primary in any source', { primary: {} }, 'unknown'],
  ['a frozen standby that wakes as primary', { ...frozen, ...terms('n2 0-, n1 50-52') }, 'fail'],
  ['a thawed primary that steps down, and up again', { ...frozen, ...terms('n1 0-51, n2 14-, n1 55-57') }, 'fail'],
])

test('the verdict on a node that nobody saw says what would show it', () => {
  expect(verdictOn('one-holder-at-a-time', { ...unrecorded, ...isolated })).toMatchObject({
    verdict: 'unknown',
    why: expect.stringMatching(/^nothing shows whether n1 was primary .* It needs a shell and Python there/),
  })
})

verdictsOf('gives-up-before-takeover', [
  ['silence around the takeover', { silent: { n1: [11, 18] } }, 'unknown'],
  ['the same with `leaderOverlap`', { silent: { n1: [11, 18] }, limits: { stepDownMs: 2000 } }, 'unknown'],
  ['silence after stepping down', { silent: { n1: [13, 18] } }, 'pass'],
])

const briefCut: Primaries = { faults: [['cut-off', 'n1', 10, 15]] }
const peerRules: Primaries = { faults: nodes.map(node => [node === 'n1' ? 'cut-apart' : 'unharmed', node, 10, 50]) }
const secondElection = terms('n1 0-12, n3 13-14, n2 15-')

verdictsOf('no-automatic-failback', [
  ['a failback after a partition', { ...peerRules, ...terms('n1 0-12, n2 14-55, n1 56-') }, 'fail'],
  ['a second election', secondElection, 'pass'],
  ['a fourth election', terms('n1 0-12, n3 13-14, n2 15-16, n3 17-18, n2 19-'), 'fail'],
  ['an election after the failover', terms('n1 0-12, n3 13-30, n2 31-'), 'fail'],
  ['an election that the returning node causes', { ...briefCut, ...terms('n1 0-12, n3 13-15, n2 16-') }, 'fail'],
  ['a failover before the recovery is stable', { ...briefCut, ...terms('n1 0-29, n2 31-') }, 'pass'],
  ['a later one, despite a limit', { ...briefCut, ...terms('n1 0-31, n2 32-'), limits: { giveUpMs: 60_000 } }, 'fail'],
])

const threeStarts: Primaries = { answeredBy: seconds => (seconds < 13 ? 'a' : seconds < 15 ? 'b' : 'c') }

verdictsOf('one-start-for-each-fault', [
  ['a start for each election', { ...threeStarts, ...secondElection }, 'pass'],
  ['two starts for one election', threeStarts, 'fail'],
])

const limited: Primaries = { limits: { giveUpMs: 5000 } }
const alone: Primaries = {
  ...limited,
  faults: ['n2', 'n3'].map(node => ['off', node, 10, 50]),
  answeredBy: () => undefined,
}
const rebooted: Primaries = {
  ...limited,
  faults: [
    ['cut-apart', 'n1', 10, 60, 'partition-at-peers'],
    ['off', 'n1', 11, 28],
  ],
  silent: { n1: [11, 30] },
}
const slowBmc = ['n2', 'n3'].flatMap(node =>
  (['requested', 'proven', 'healed'] as const).map((name, at) =>
    phase([2, 10, 50][at]!, node, name, 'power-off', node),
  ),
)

verdictsOf('minority-holds-nothing', [
  ['a demotion within the limit', { ...limited, ...terms('n1 0-14.7, n2 20-') }, 'pass'],
  ['one after it', { ...limited, ...terms('n1 0-15.5, n2 20-') }, 'fail'],
  ['one in a gap around it', { ...limited, ...terms('n1 0-15, n2 20-'), silent: { n1: [13, 17] } }, 'unknown'],
  ['one just before the heal, without a limit', terms('n1 0-49.5, n2 51-'), 'pass'],
  ['one in a gap until the heal', { ...terms('n1 0-45, n2 51-'), silent: { n1: [42, 50] } }, 'unknown'],
  ['a flicker before the demotion', terms('n1 0-11.9, n1 12.1-13, n2 14-'), 'pass'],
  ['one in a gap that begins before the proof', { ...limited, silent: { n1: [10, 17] } }, 'unknown'],
  [
    'a promotion in a gap around the proof',
    { ...alone, ...terms('n2 0-9, n1 11-14'), silent: { n1: [9, 12] } },
    'unknown',
  ],
  ['a primary that loses power in time, and boots as a standby', rebooted, 'pass'],
  ['one that boots as the primary', { ...rebooted, ...terms('n1 0-12, n2 14-, n1 30-') }, 'fail'],
  ['a slow BMC', { ...alone, faults: [], more: slowBmc, ...terms('n1 0-13') }, 'pass'],
  ['a standby that promotes itself within the limit', { ...alone, ...terms('n2 0-10, n1 12-14') }, 'fail'],
])

verdictsOf('no-write-without-quorum', [
  ['a standby that acknowledges within the limit', { ...alone, ...terms('n2 0-10'), more: write(11) }, 'fail'],
  ['a primary that acknowledges after it stepped down', { ...alone, ...terms('n1 0-12'), more: write(13) }, 'fail'],
])
