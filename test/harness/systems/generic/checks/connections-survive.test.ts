// A fault from 10 s to 60 s, with an outage until 14 s, and what becomes of a connection from before it.
import { expect, test } from 'vitest'
import type { ScenarioView } from '../../../../../harness/check.ts'
import type { HistoryEvent } from '../../../../../harness/history/history.ts'
import { connectionsSurvive } from '../../../../../harness/systems/generic/connections/connections-survive.ts'
import { fault, heal, sample, sampleSeries, viewOf } from '../../../checks/literal.ts'

/** Each connection is a list such as `answered 9, reset 10-15`, in seconds. */
function viewWith(connections: string[], outageUntil = 14): ScenarioView {
  const uses = connections.flatMap((written, connection) =>
    written.split(', ').map((use): HistoryEvent => {
      const [outcome, times = ''] = use.split(' ')
      const [t = 0, end = t] = times.split('-').map(seconds => Number(seconds) * 1000)
      return {
        type: 'sample',
        t,
        tookMs: end - t,
        probe: 'open-connection',
        value: { endpoint: 'web', connection, outcome },
      }
    }),
  )
  const service = sampleSeries(0, 90, 500, at =>
    sample(at, 'web-http', { status: at >= 10 && at < outageUntil ? 503 : 200, server: null }, { from: 'harness' }),
  )
  const view = viewOf({}, fault(10, 'power-off'), heal(60, 'power-off'), service, uses)
  const target = { ...view.run!.target, doors: [{ name: 'web', http: 'http', kept: true } as const] }
  return { ...view, run: { ...view.run!, target } }
}

const survivor = 'answered 9, answered 10-17, answered 18'

test.for([
  ['pass', 'carries data afterwards', [survivor]],
  ['pass', 'announces its end afterwards', ['answered 9, last-answer 18']],
  ['pass', 'announces its end too early, beside a survivor', ['answered 9, last-answer 11', survivor]],
  ['pass', 'is closed by a healthy server afterwards', [`${survivor}, closed 19, idle-kept 20`]],
  ['pass', 'is answered just within the backoff', ['answered 9, answered 10-28, answered 29']],
  ['fail', 'is answered just after the backoff', ['answered 9, answered 10-29, answered 30']],
  ['fail', 'stays silent', ['answered 9, silent 10-40']],
  ['fail', 'is reset', ['answered 9, reset 10-15, idle-kept 15-22']],
  ['fail', 'is reset, beside a survivor', [survivor, 'answered 9, reset 10-15, idle-kept 15-22']],
  ['fail', 'is reset at the failback', [`${survivor}, answered 64, reset 65, idle-kept 65-68`]],
  ['fail', 'is closed by a dying server', ['answered 9, closed 10.5, idle-kept 15-18']],
  ['unknown', "outlasts the server's idle timeout", ['answered 9, reset 10-15, idle-closed 15-22']],
  ['unknown', 'is reset, and the idle timeout is not known', ['answered 9, reset 10-15']],
  ['unknown', 'is given up too early', ['answered 9, silent 10-20']],
  ['unknown', 'is drained before the failover', ['answered 9, last-answer 11', 'answered 15, answered 16']],
  ['unknown', 'is reset without a fault too', ['answered 2, reset 3, idle-kept 3-5', survivor]],
  ['unknown', 'was never opened', []],
] as const)('%s if it %s', ([verdict, , connections]) => {
  expect(connectionsSurvive.judge(viewWith([...connections])).verdict).toBe(verdict)
})

test('a longer outage explains a longer backoff', () => {
  expect(connectionsSurvive.judge(viewWith(['answered 9, answered 10-62, answered 63'], 37)).verdict).toBe('pass')
})

test('a survivor does not make up for one that a load balancer closed at the fault', () => {
  const view = viewWith(['answered 9, answered 11', 'answered 9, closed 11, idle-kept 11-14'], 0)
  expect(connectionsSurvive.judge(view)).toMatchObject({
    verdict: 'unknown',
    why:
      'the server closed a connection to the endpoint web from before power-off on primary-node, ' +
      'perhaps of its own accord',
  })
})

test.for([
  ['pass', ['answered 9, reset 10-15, idle-kept 15-22']],
  ['fail', ['answered 64, reset 65, idle-kept 65-68']],
] as const)('a planned outage excuses only the connections that it hit: %s', ([verdict, connections]) => {
  const view = viewWith([...connections], 60)
  const events = view.events.map(event => (event.type === 'fault' ? { ...event, plannedOutage: true as const } : event))
  expect(connectionsSurvive.judge({ ...view, events }).verdict).toBe(verdict)
})
