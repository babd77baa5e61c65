// The dashboard ends with the acceptance report's verdict, and is never green while writes stall.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { historyLine, type HistoryEvent, type Severity } from '../../../harness/history/history.ts'
import { outageNow } from '../../../reports/dashboard/page/figures.js'
import { keyResults } from '../../../reports/dashboard/page/key-results.js'
import { describe, sayGoLive } from '../../../reports/dashboard/page/story.js'
import { Tape } from '../../../reports/dashboard/page/tape.js'
import { speak } from '../../../reports/dashboard/page/words.js'
import { phrases } from '../../../reports/dashboard/phrases.ts'
import { ChangeBuilder } from '../../../reports/dashboard/change-builder.ts'
import type { RunFile } from '../../../reports/run-file.ts'
import { glossary as realGlossary } from '../../../app/run/glossary.ts'
import { recordRun, splitBrain, type Happened } from '../verdict/runs.ts'
import { replayed } from './dashboard.ts'
import { begin, ended, glossary, run, temporaryFolder, verdict } from '../literal.ts'
import { recordPlanRun, type LiteralCase } from '../test-plan/literal.ts'

speak({ words: phrases.english, language: 'en' })

function recorded(
  ending: RunFile['verdict'],
  { twin = false, system = 'ssm', ...more }: { twin?: boolean; system?: string } & Partial<RunFile>,
): string {
  const folder = temporaryFolder()
  const events = [
    ...begin.map(event =>
      event.type === 'run' ? { ...event, target: { ...event.target, twin, system } } : { ...event, covers: [] },
    ),
    ended,
    verdict('one-active-at-a-time', ending === 'pass' || ending === 'fail' ? ending : 'unknown', 'as seen'),
  ]
  writeFileSync(join(folder, 'history.jsonl'), events.map(historyLine).join(''))
  writeFileSync(join(folder, 'run.json'), JSON.stringify(run(ending, more)))
  return folder
}

test.each<[RunFile['verdict'], Parameters<typeof recorded>[1], Severity | undefined, string]>([
  ['pass', {}, undefined, '✓ Accepted: these tests found no obstacle to going live'],
  ['fail', {}, undefined, '✗ Refused: not ready to go live'],
  ['inconclusive', {}, undefined, '✗ Refused: not enough evidence to go live'],
  ['pass', { without: ['views-agree'] }, undefined, '✗ Refused: not enough evidence to go live'],
  ['pass', {}, 'before go-live', 'Accepted with reservations: review them before going live'],
  ['pass', { twin: true }, undefined, '✓ Accepted: on a twin; the real cluster has not been tested'],
  ['pass', { twin: true }, 'minor', 'Accepted with reservations: on a twin; the real cluster has not been tested'],
  ['pass', { twin: true, system: 'described' }, undefined, '✓ Accepted: these tests found no obstacle to going live'],
  ['pass', { twin: true }, 'blocking', '✗ Refused: not ready to go live'],
])('%s, %o, then an open issue that is %s: %s', async (ending, more, severity, headline) => {
  const remarks = severity ? [{ type: 'remark', who: 'Ann', text: 'slow', severity } as const] : []
  const moment = (await replayed(recorded(ending, more), glossary, remarks)).at(Infinity)
  expect(moment.end && sayGoLive(moment.end, moment)).toBe(headline)
})

const spoiled = 'probes ran at least 812 ms late in 5 % of the seconds'
const noResult = '? No result: the test host could not measure reliably'

test.each<[LiteralCase['steps'], string]>([
  [['pass'], noResult],
  [['unknown'], '✗ Refused: not enough evidence to go live'],
  [['fail'], '✗ Refused: not ready to go live'],
])('an overloaded host spoils one case, and another has the steps %j: %s', async (steps, headline) => {
  const folder = recordPlanRun([
    { id: 'A', steps: ['unknown'], spoiled },
    { id: 'B', steps },
  ])
  const moment = (await replayed(folder, glossary)).at(Infinity)
  expect(describe(moment, '').sentence).toBe(headline)
  expect(moment.end?.plan?.cases[0]?.reasons).toEqual(['The test host was too overloaded to measure reliably.'])
})

test('a spoiled scenario is no refusal either, unless a blocking issue is open', async () => {
  const folder = recordRun({ found: null, spoiled })
  expect(describe((await replayed(folder, realGlossary())).at(Infinity), '')).toMatchObject({
    sentence: noResult,
    mood: 'unknown',
  })
  const vetoed = await replayed(folder, realGlossary(), [
    { type: 'remark', who: 'Ann', text: 'smoke', severity: 'blocking' },
  ])
  expect(describe(vetoed.at(Infinity), '').sentence).toBe('✗ Refused: not ready to go live')
})

test('the dashboard has the number of the scenario, and says what the runner waits for and why', () => {
  const story = new ChangeBuilder(system => glossary.systems[system], { outages: () => [], made: () => [] })
  const tape = new Tape()
  tape.add(
    story.take([
      { t: 0, type: 'sample', probe: 'schedule', value: [{ id: 'ssm/other' }, { id: 'ssm/power-loss' }] },
      ...begin,
      { t: 500, type: 'step', step: '#1', phase: 'end', title: 'find the primary' },
      { t: 1000, type: 'sample', probe: 'activity', value: { id: 'health', phase: 'begin' } },
      { t: 3000, type: 'sample', probe: 'activity', value: { id: 'health', observed: 'a fails its health check' } },
    ]),
  )
  const moment = tape.at(9000)
  expect(moment.scenario?.position).toEqual({ number: 2, all: 2 })
  expect(describe(moment, '')).toMatchObject({
    sentence: 'waiting for a healthy cluster',
    detail: expect.stringMatching(/^8\.0\ss · Observed: a fails its health check$/),
  })
})

test.each<[Happened, string, string]>([
  [{}, 'pass', 'none'],
  [{ found: [17] }, 'fail', 'yes'],
  [{ found: null }, 'unknown', 'inconclusive'],
  [{ sparse: true }, 'none', 'not checked'],
])('the last screen after %j has three results, and only a proven one is green', async (happened, result, value) => {
  const { end } = (await replayed(recordRun(happened), realGlossary())).at(Infinity)
  expect(end && keyResults(end)).toMatchObject([
    { name: 'outage', value: '4.00 s', more: happened.sparse ? 'no limit set' : 'limit 30 s' },
    { name: 'data loss', value, result },
    { value: 'not checked', result: 'none' },
  ])
})

test('the last screen shows a split brain between scenarios, although the scenario found none', async () => {
  const check = 'one-active-at-a-time'
  const more = [
    { ...splitBrain, check, scenario: 'ssm/cut', verdict: 'pass' },
    { ...splitBrain, check },
  ] as HistoryEvent[]
  const { end } = (await replayed(recordRun({ more }), realGlossary())).at(Infinity)
  expect(end?.splitBrain).toBe('fail')
})

test('a verdict has the short name of its check, and the header says what kind of cluster it is', async () => {
  const { verdicts, run } = (await replayed(recorded('fail', { twin: true }), glossary)).at(Infinity)
  expect(verdicts).toMatchObject([{ check: 'one-active-at-a-time', title: 'No split brain' }])
  expect(run?.cluster).toBe('twin')
})

test.each([
  ['hang', (t: number) => (t === 3000 ? [write(t, 'invoke')] : t === 6800 ? [write(6950, 'ok')] : [])],
  ['are refused', (t: number) => [write(t, 'invoke'), write(t + 5, 'fail')]],
])('while writes %s the dashboard shows a stall, although the endpoint answers', (_, failing) => {
  const tape = played(t => (t >= 3000 && t < 7000 ? failing(t) : acknowledged(t)))
  expect([2900, 3500, 6900, 7300].map(t => outageNow(tape.at(t)))).toMatchObject([
    { state: 'none' },
    { state: 'stalled', ms: 500 },
    { state: 'stalled', ms: 3900 },
    { state: 'none' },
  ])
})

test('clients that rarely write, or that stopped after a refusal, do not count as a stall', () => {
  expect(played(t => (t % 3000 === 0 ? acknowledged(t) : [])).all.filter(({ of }) => of === 'stall')).toEqual([])
  const stopped = played(t => (t < 3000 ? acknowledged(t) : t === 3000 ? [write(t, 'invoke'), write(t, 'fail')] : []))
  expect(stopped.all.filter(({ of }) => of === 'stall')).toEqual([])
})

test('a stall of writes is compared with its own limit, and simultaneous faults share it', () => {
  const stall = { fault: 'cut', node: 'a', id: 'f1', ms: 40_000, errorMs: 0, from: 10, to: 40_010, seenBy: 'writes' }
  const outages = [{ ...stall, alsoFaults: ['f2'], limitName: 'writeStallMs' }]
  const story = new ChangeBuilder(system => glossary.systems[system], { outages: () => outages, made: () => [] })
  const events = begin.map(event => ({ ...event, bounds: { outageMs: 30_000, writeStallMs: 60_000 } }))
  expect(story.take([...events, ended]).filter(({ of }) => of === 'outage')).toMatchObject([
    { id: 'f1', ms: 40_000, limitMs: 60_000 },
    { id: 'f2', ms: 40_000, limitMs: 60_000 },
  ])
})

function write(t: number, phase: 'invoke' | 'ok' | 'fail'): HistoryEvent {
  return { t, type: 'op', f: glossary.systems.ssm?.allWrites[0]?.create, phase, id: `${t}`, value: {} } as HistoryEvent
}

function acknowledged(t: number): HistoryEvent[] {
  return [write(t, 'invoke'), write(t + 5, 'ok')]
}

/** Eight seconds in which the endpoint always answers. */
function played(writesAt: (t: number) => HistoryEvent[]): Tape {
  const events = Array.from({ length: 40 }, (_, index) => 200 * (index + 1)).flatMap((t): HistoryEvent[] => [
    { t, type: 'sample', probe: 'vip-tcp', from: 'harness', value: { connected: true } },
    ...writesAt(t),
  ])
  const tape = new Tape()
  const story = new ChangeBuilder(system => glossary.systems[system], { outages: () => [], made: () => [] })
  tape.add(story.take([...begin, ...events]))
  return tape
}
