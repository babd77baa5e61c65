// The outage check on the histories of balancers that answer and do not serve, and of endpoints without TCP.
import { expect, test } from 'vitest'
import type { ScenarioView } from '../../../../../harness/check.ts'
import type { NotedEndpoint } from '../../../../../harness/endpoints/endpoint.ts'
import { endpointCaveats } from '../../../../../harness/endpoints/caveats.ts'
import type { HistoryEvent } from '../../../../../harness/history/history.ts'
import { genericChecks } from '../../../../../harness/systems/generic/checks/index.ts'
import { presentation } from '../../../../../harness/systems/generic/presentation.ts'
import { fault, heal, sampleSeries } from '../../../checks/literal.ts'
import { viewOf } from '../literal.ts'

type Seen = { value: unknown; tookMs?: number } | { error: string }

const connected = { value: { connected: true } }
const page = { value: { status: 200, server: null } }
const reply = { value: { replied: true } }
const timeout = { error: 'timeout' }

/** A minute of samples, with `meanwhile` for that many seconds after the fault; null: no samples then. */
function probe(name: string, usual: Seen, meanwhile: Seen | null = usual, forSeconds = 30): HistoryEvent[] {
  const sample = (seconds: number, seen: Seen): HistoryEvent => ({
    type: 'sample',
    t: seconds * 1000,
    probe: `web-${name}`,
    from: 'harness',
    tookMs: 1,
    ...seen,
  })
  const hit = (seconds: number): boolean => seconds > 10 && seconds <= 10 + forSeconds
  return sampleSeries(0, 60, 500, seconds => sample(seconds, hit(seconds) ? (meanwhile ?? usual) : usual)).filter(
    ({ t }) => meanwhile !== null || !hit(t / 1000),
  )
}

function viewWith(endpoint: Omit<NotedEndpoint, 'name'>, ...samples: HistoryEvent[][]): ScenarioView {
  const view = viewOf(
    ['majority', 'workload'],
    fault(10, 'loss', 'power-off', 'n1'),
    heal(40, 'loss', 'power-off', 'n1'),
    ...samples,
  )
  if (view.run) view.run.target.doors = [{ name: 'web', ...endpoint }]
  return view
}

const outage = (view: ScenarioView): unknown =>
  genericChecks.find(({ name }) => name === 'outage-shorter-than-bound')?.judge(view)

const failsBy = (observer: string): unknown => ({
  verdict: 'fail',
  why: expect.stringContaining(`the ${observer} web `),
})
const passes = { verdict: 'pass' }
const tcp = probe('tcp', connected)
const pooled = { http: 'http', kept: true } as const
const slowStart = { ...reply, tookMs: 2000 }

test.each<[string, ScenarioView, unknown]>([
  [
    'connections are closed at once',
    viewWith({}, probe('tcp', connected, { error: 'closed at once' })),
    failsBy('TCP probe of'),
  ],
  [
    'an error page has the status 200',
    viewWith({ http: 'http' }, tcp, probe('http', page, { value: { ...page.value, wrong: '200 without the text' } })),
    failsBy('HTTP probe of'),
  ],
  [
    'a kept connection hangs while new ones are served',
    viewWith(pooled, tcp, probe('http', page, timeout, 2), probe('kept', page, timeout)),
    failsBy('kept-alive connection to'),
  ],
  [
    'a kept connection is not asked during a failover of 4 s',
    viewWith(pooled, tcp, probe('http', page, timeout, 4), probe('kept', page, null, 4)),
    passes,
  ],
  [
    'a kept connection is not asked although new ones are served',
    viewWith(pooled, tcp, probe('http', page), probe('kept', page, null)),
    { verdict: 'unknown' },
  ],
  ['a kept connection is never asked', viewWith(pooled, tcp, probe('http', page)), { verdict: 'unknown' }],
  ['UDP fails over in 3 s', viewWith({ request: 'udp' }, probe('udp', reply, timeout, 3)), passes],
  ['UDP stays silent', viewWith({ request: 'udp' }, probe('udp', reply, timeout)), failsBy('UDP probe of')],
  ['a command always needs 2 s to start', viewWith({ request: 'command' }, probe('command', slowStart)), passes],
  [
    'such a command fails',
    viewWith({ request: 'command' }, probe('command', slowStart, { error: 'exit code 1' })),
    failsBy('probe of'),
  ],
])('%s', (_, view, verdict) => {
  expect(outage(view)).toMatchObject(verdict as object)
})

test.each([
  ['after the fault began', 9, ['one-interruption']],
  ['before the fault began', 7, undefined],
])('a command that needs 2 s to start is refused %s', (_, seconds, tolerances) => {
  const refusal = { error: 'exit code 1', value: undefined }
  const samples = probe('command', slowStart).map(one => (one.t === seconds * 1000 ? { ...one, ...refusal } : one))
  const check = genericChecks.find(({ name }) => name === 'no-read-refused-in-service')
  const judged = check?.judge(viewWith({ request: 'command' }, samples))
  expect([judged?.verdict, judged?.tolerances]).toEqual(['pass', tolerances])
})

test('a run from before endpoints had expectations says how little it checked', () => {
  expect(endpointCaveats(viewOf([])).map(({ says }) => says)).toEqual([
    'endpoint web: only the HTTP status is checked',
    'endpoint web: keep-alive connections are not checked',
  ])
})

test.each([
  ['kept', page.value, { by: 'on a kept-alive connection', style: 'good', text: 'answers' }],
  ['udp', { replied: true, wrong: 'SERVFAIL' }, { by: 'by UDP', style: 'bad', text: 'answers SERVFAIL' }],
  ['http', { ...page.value, wrong: '200 without it' }, { by: 'by HTTP', style: 'bad', text: 'answers 200 without it' }],
])('the timeline has a row for web-%s', (probe, value, lane) => {
  expect(presentation.present({ type: 'sample', t: 0, probe: `web-${probe}`, value })).toEqual({
    about: 'door',
    name: 'web',
    ...lane,
  })
})

test("a node's row does not name SSH, which containers and pods lack", () => {
  const lane = presentation.present({ type: 'sample', t: 0, probe: 'word', node: 'db-0', value: { holds: true } })
  expect(lane).toMatchObject({ name: 'db-0', by: 'by command' })
})
