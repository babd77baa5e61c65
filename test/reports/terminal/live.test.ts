// The live view shows a run's progress on a terminal and in a log, and strips escape sequences from nodes' output.
import { appendFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import type { HistoryEvent, SampleEvent } from '../../../harness/history/history.ts'
import { historyLine } from '../../../harness/history/history.ts'
import { presentation as ssm } from '../../../harness/systems/ssm/presentation.ts'
import { presentation as generic } from '../../../harness/systems/generic/presentation.ts'
import type { Presentation } from '../../../harness/presentation.ts'
import { blockOf, emptyState, followLive, take } from '../../../reports/terminal/live.ts'
import { openScreen } from '../../../reports/terminal/screen.ts'
import { begin, ended, fault, steps, temporaryFolder, verdict } from '../literal.ts'

const unpainted = (_format: string, text: string): string => text

function told(events: HistoryEvent[]): string[] {
  const state = emptyState()
  return events.flatMap(event => take(state, event, ssm, unpainted))
}

test('one line for each notable step, whatever a node prints', () => {
  const events = [
    ...begin,
    fault(2, 'requested', 'a loses power'),
    fault(60, 'proven', 'silent'),
    ...steps('fail', 'not within 30s\n  \u001B[2Ja serves'),
    fault(5000, 'healed'),
    fault(7000, 'proven-healed'),
    ended,
    verdict('one-active-at-a-time', 'pass', 'never two'),
    verdict('gui-as-documented', 'unknown', 'no page'),
  ]
  expect(told(events).join('\n')).toMatchInlineSnapshot(`
    "    0.0 s  power loss hands over
        0.0 s  injecting: a loses power
        0.1 s  injected: a loses power
        1.5 s  ✗ b serves: not within 30s
        5.0 s  undoing: a loses power
        7.0 s  undone: a loses power"
  `)
})

test('an assertion that timed out shows its last observation', () => {
  const step = { t: 1000, type: 'step', step: 's', phase: 'end', title: 'b serves', outcome: 'fail' } as const
  const waited = { within: '30s', observed: 'not within 30s: b serves\n  a serves', seenLast: '\u001B[2Ja serves' }
  expect(told([{ ...step, ...waited }])).toEqual(['    1.0 s  ✗ b serves: not within 30s; last observed: a serves'])
})

test('passed assertions share a line for each stage, and an endpoint that responds again gets a line', () => {
  const step = (t: number, stage: string, title: string): HistoryEvent => ({
    t,
    type: 'step',
    step: `s#${t}`,
    phase: 'end',
    title,
    stage,
    outcome: 'pass',
  })
  const sample = (t: number, from: string, error?: string): HistoryEvent => ({
    t,
    type: 'sample',
    probe: 'vip-tcp',
    from,
    ...(error === undefined ? { value: { connected: true } } : { error }),
  })
  expect(
    told([
      sample(900, 'harness'),
      step(1000, 'steady', 'the console'),
      step(2000, 'steady', 'the page'),
      sample(2100, 'harness', 'timeout'),
      sample(2200, 'client', 'timeout'),
      sample(2900, 'harness'),
      // The other place still gets no answer, and what is told late is no news.
      sample(2300, 'harness', 'timeout'),
      sample(4600, 'client'),
      step(5000, 'observe', 'b serves'),
      ended,
    ]).join('\n'),
  ).toMatchInlineSnapshot(`
    "    2.0 s  ✓ the console, and 1 more passed
        4.6 s  VIP stopped responding at 2.1 s
        4.6 s  VIP responds again
        5.0 s  ✓ b serves"
  `)
})

test('an open port is not enough: an endpoint is back when each of its protocols responds', () => {
  const sample = (t: number, protocol: string, said: object): HistoryEvent => ({
    t,
    type: 'sample',
    probe: `vip-${protocol}`,
    from: 'harness',
    ...said,
  })
  const web = (status: number) => ({ value: { status, server: null } })
  expect(
    told([
      sample(900, 'https', web(200)),
      sample(1000, 'tcp', { error: 'timeout' }),
      sample(1100, 'https', { error: 'timeout' }),
      sample(3000, 'tcp', { value: { connected: true } }),
      sample(3100, 'https', web(502)),
      sample(9000, 'https', web(200)),
      ended,
    ]).join('\n'),
  ).toMatchInlineSnapshot(`
    "    3.0 s  VIP stopped responding at 1.0 s
        9.0 s  VIP responds again"
  `)
})

test('a client that starts slowly is no interruption, unless there is a fault', () => {
  const sample = { type: 'sample', probe: 'vip-tcp', from: 'harness' } as const
  const slowStart = [
    { ...sample, t: 100, error: 'timeout' },
    { ...sample, t: 6000, value: { connected: true } },
  ]
  expect(told(slowStart)).toEqual([])
  expect(told([fault(2, 'requested'), ...slowStart])).toContain('    6.0 s  VIP stopped responding at 0.1 s')
})

const block = (presentation: Presentation, events: HistoryEvent[], t: number): string => {
  const state = emptyState()
  events.forEach(event => take(state, event, presentation, unpainted))
  return blockOf(state, t, unpainted).join('\n')
}

test('the status block: step, open faults with age and deadline, endpoints, nodes and client writes', () => {
  const events: HistoryEvent[] = [
    ...begin,
    { ...(fault(2000, 'requested', 'a loses power') as object), limitMs: 60_000 } as HistoryEvent,
    fault(2060, 'proven', 'silent'),
    { ...(steps('pass')[2] as object), t: 3000 } as HistoryEvent,
    { t: 1000, type: 'sample', probe: 'vip-tcp', from: 'harness', value: { connected: true } },
    { t: 2500, type: 'sample', probe: 'vip-tcp', from: 'harness', error: 'timeout' },
    { t: 3000, type: 'sample', probe: 'sql', node: 'b', value: { inRecovery: true } },
    { t: 3000, type: 'sample', probe: 'sql', node: 'a', error: 'refused' },
    { t: 3000, type: 'sample', probe: 'gui', from: 'harness', value: { cluster: 'Normal' } },
    { t: 3100, type: 'op', id: 1, client: 'accounts-1', f: 'create', value: 'x', phase: 'ok' },
  ]
  expect(block(ssm, events, 3750)).toMatchInlineSnapshot(`
    "
    power loss hands over  0:03
     during      b serves 750 ms
     fault       a loses power: injected (started 1.8 s ago, heals automatically in 58 s)
     VIP         no answer for 1.3 s
     nodes       a: database not ready, b: standby
     cluster     HA status in the GUI: Normal
     test data   accounts: 1 acknowledged, 0 refused, 0 unknown"
  `)
  // What nobody has said for a while is no longer known.
  expect(block(ssm, events, 30_000)).not.toMatch(/VIP|nodes|page/)
})

test('a system without a shared address: many endpoints share a line, in the words of that system', () => {
  const peers: Presentation = {
    present: ({ node = '', error }: SampleEvent) => ({
      about: 'door',
      name: node,
      by: '',
      ...(error === undefined ? { style: 'good', text: 'answers' } : { style: 'bad', text: error }),
    }),
    legend: {},
    allWrites: [{ create: 'set', read: 'get', thing: 'setting' }],
    addresses: () => [],
  }
  const sample = (node: string, error?: string): HistoryEvent => ({
    t: 100,
    type: 'sample',
    probe: 'peer-tcp',
    node,
    error,
  })
  const events = [sample('p1'), sample('p2'), sample('p4'), sample('p3', 'timeout\u001B[2J')]
  expect(block(peers, events, 200)).toMatchInlineSnapshot(`
    "
      0:00
     step        starting the probes and the runner 200 ms
     endpoints   p1: answers, p2: answers, p3: timeout, p4: answers"
  `)
})

test('a history is followed from its first line on, through torn writes, to what came before the end', async () => {
  const path = join(temporaryFolder(), 'history.jsonl')
  const lines: string[] = []
  const [run, scenario] = begin.map(historyLine)
  writeFileSync(path, `${run}${scenario?.slice(0, 40)}`)
  const screen = openScreen({ write: text => lines.push(text) })
  const live = followLive(path, { screen, presentation: ssm, several: false, now: () => 0 })
  appendFileSync(path, `${scenario?.slice(40)}not json\n`)
  await vi.waitFor(() => expect(lines).toHaveLength(1), { timeout: 30_000 })
  appendFileSync(path, steps('pass').map(historyLine).join(''))
  await live.stop()
  expect(lines).toEqual(['    0.0 s  power loss hands over\n', '    1.5 s  ✓ b serves\n'])
})

test('of several scenarios each has one line, when it has ended', async () => {
  const path = join(temporaryFolder(), 'history.jsonl')
  writeFileSync(path, [...begin, ...steps('pass'), ended].map(historyLine).join(''))
  const lines: string[] = []
  const screen = openScreen({ write: text => lines.push(text) })
  const live = followLive(path, { screen, presentation: ssm, several: true, now: () => 0 })
  const end = { id: 's/a', covers: [], why: '' }
  live.ended({ ...end, title: 'a holds', verdict: 'pass' })
  live.ended({
    ...end,
    title: 'b holds\u001B[2J',
    verdict: 'fail',
    failures: [
      { check: 'one-at-a-time', verdict: 'fail', why: 'two\nfor 3 s' },
      { check: 'views-agree', verdict: 'unknown', why: 'no look' },
    ],
  })
  live.ended({ ...end, id: 's/c', verdict: 'inconclusive', spoiled: 'this host was 2 s late; allowed are 500 ms' })
  live.ended({ ...end, id: 's/d', verdict: 'skipped', why: 'the target has no nft' })
  await live.stop()
  expect(lines.join('')).toMatchInlineSnapshot(`
    "✓ a holds
    ✗ b holds: One at a time (one-at-a-time): two … for 3 s
    ? s/c: this host was 2 s late; allowed are 500 ms
    – s/d: the target has no nft
    "
  `)
})

test('on a terminal, lasting lines stand above the block, which goes in the end', () => {
  const writes: string[] = []
  const screen = openScreen({ isTTY: true, columns: 40, rows: 10, write: text => writes.push(text) })
  screen.show(['block'])
  screen.say('lasting')
  screen.show([])
  const [drawn, cleared, said, drawnAgain, gone] = writes.splice(0)
  expect([drawn, said, drawnAgain]).toEqual([
    expect.stringContaining('block\n'),
    'lasting\n',
    expect.stringContaining('block\n'),
  ])
  // Up over the block's one line, and erased.
  expect([cleared, gone]).toEqual(Array.from({ length: 2 }, () => expect.stringContaining('\u001B[1A\u001B[2K')))
})

test('after Ctrl-C nothing is erased: the terminal has dropped what it had not shown', () => {
  const writes: string[] = []
  const screen = openScreen({ isTTY: true, columns: 40, rows: 10, write: text => writes.push(text) })
  screen.show(['one', 'two'])
  screen.sayInterrupted('\nhealing')
  expect(writes.join('')).toMatch(/one\ntwo\n[^]*\nhealing\n[^]*one\ntwo\n/)
  expect(writes.join('')).not.toMatch(/\u001B\[\d*[AJK]/)
  screen.show([])
})

test('a partition has one line for each phase, and the new primary is named', () => {
  const parts = (t: number, phase: string): object[] =>
    ['a', 'b', 'c'].map(node => ({ type: 'fault', fault: 'isolate', id: node, node, t, phase, detail: `cut ${node}` }))
  const roles = (t: number, primary: string): object[] =>
    ['a', 'b'].map(node => ({ type: 'sample', probe: 'word', node, t, value: { holds: node === primary } }))
  const events = [
    [roles(0, 'a'), parts(1000, 'requested'), parts(2000, 'proven')],
    [roles(3000, 'a'), roles(4000, 'b'), roles(5000, 'b')],
    parts(6000, 'healed').map((healed, index) => [healed, parts(7000, 'proven-healed')[index]]),
    [ended],
  ].flat(2) as HistoryEvent[]
  const state = emptyState()
  expect(events.flatMap(event => take(state, event, generic, unpainted))).toEqual([
    '    1.0 s  injecting: cut a',
    '    2.0 s  injected: cut a, and 2 more rules',
    '    4.0 s  b is now primary',
    '    6.0 s  undoing: cut a',
    '    7.0 s  undone: cut a, and 2 more rules',
  ])
  expect(blockOf(state, 8000, unpainted).join()).toContain('running the checks')
})
