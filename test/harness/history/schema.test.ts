// The schema in the repository describes every line that is written, and refuses what is none.
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { effects, type HistoryEvent } from '../../../harness/history/history.ts'
import { notDescribed } from '../../../scripts/validate-history.ts'
import { ack, fault, step } from '../checks/literal.ts'
import { run, stories, tell } from '../checks/story.ts'

/** As it is read from a file: what is undefined is not there. */
const refused = (events: unknown[]): unknown[] => notDescribed(JSON.parse(JSON.stringify(events)))

const recorded = join(import.meta.dirname, '../../recorded')

test.each(globSync('*.jsonl.gz', { cwd: recorded }))('%s was recorded once: every line is described', name => {
  const lines = gunzipSync(readFileSync(join(recorded, name)))
    .toString()
    .trimEnd()
    .split('\n')
  expect(notDescribed(lines.map(line => JSON.parse(line)))).toEqual([])
  expect(lines.length).toBeGreaterThan(1000)
})

test.each([
  'vip-tcp',
  'peer-https',
  'vip-ping-fresh',
  'console',
  'sql',
  'page',
  'web-ui',
  'flight',
  'residue',
  'logs',
  'host',
])('a failed sample of %s is described', probe => {
  expect(refused([{ t: 1, type: 'sample', probe, node: 'a', tookMs: 15_000, error: 'timeout' }])).toEqual([])
})

test.each(stories)('$scenario: every line is described', story => {
  const once = new Map(tell(story).map(event => [shapeOf(event), event]))
  expect(refused([...once.values()])).toEqual([])
})

test('what other systems write is described', () => {
  const sample = { t: 1, type: 'sample', node: 'node-1' }
  expect(
    refused([
      { ...sample, probe: 'web-tcp', from: 'harness', value: { connected: true } },
      { ...sample, probe: 'web-https', from: 'harness', value: { status: 200, server: null } },
      { ...sample, probe: 'flight', value: { copies: 1 } },
      { ...sample, probe: 'flight', value: { holds: null, copies: 1 } },
      { ...sample, probe: 'flight', value: { web: true, peers: ['10.0.0.2'] } },
      { ...sample, probe: 'flight', value: { holds: null } },
      { ...sample, probe: 'word', value: { holds: true, whole: false } },
      { ...sample, probe: 'console', value: { runsOn: ['node-1'], services: ['node-1'], alive: null, hostIo: null } },
      { ...sample, probe: 'page', value: { alarms: ['20004'], peers: { '10.0.0.2': false } } },
      {
        t: 1,
        type: 'sample',
        probe: 'web-ui',
        from: 'harness',
        value: { hosts: [{ node: 'node-1', state: 'Enabled', status: 'Connected' }] },
      },
      { ...sample, probe: 'registration', value: { at: 'node-2' } },
      { ...sample, probe: 'registration', value: { at: 'node-2', forgottenBy: 'node-2' } },
      { ...sample, probe: 'long-call', value: { state: 'over', by: 'BYE' } },
      { ...sample, probe: 'call', value: { through: 'node-2', to: 'node-1', status: 404 } },
      { t: 1, type: 'op', id: 1, client: 'console', f: 'command', node: 'node-1', value: 'stop', phase: 'ok' },
    ]),
  ).toEqual([])
})

test('every type of event is described', () => {
  const verdict: HistoryEvent = {
    t: 1,
    type: 'verdict',
    scenario: 's',
    check: 'views-agree',
    verdict: 'unknown',
    why: 'the GUI never spoke',
    at: [],
  }
  expect(
    refused([
      run(),
      ...fault(1, 'cut'),
      ...ack(2, 'hw-000017'),
      ...step(3, 'a page', 'gui-as-documented', 'pass', 'it'),
      verdict,
    ]),
  ).toEqual([])
})

test.each(effects)('a fault with the effect %s is described', effect => {
  expect(refused([{ t: 1, type: 'fault', id: 'a', fault: 'f', node: 'n', phase: 'requested', effect }])).toEqual([])
})

test('what is no line of a history is refused', () => {
  const wrong = [
    {},
    { t: '1', type: 'fault', id: 'a', fault: 'isolate', node: 'n', phase: 'proven' },
    { t: 1, type: 'fault', id: 'a', fault: 'isolate', node: 'n', phase: 'begun' },
    { t: 1, type: 'sample', probe: 'flight', node: 'n', value: { vip: 'yes' } },
    { t: 1, type: 'sample', probe: 'vip-tcp', from: 'harness', value: { connected: true }, error: 'timeout' },
    { t: 1, type: 'sample', probe: 'sql', value: { inRecovery: true } },
    { t: 1, type: 'op', id: 1, client: 'a', f: 'create', phase: 'done' },
    { t: 1, type: 'rumour' },
  ]
  expect(refused(wrong)).toEqual(wrong)
})

/** Lines of one shape are described by one part of the schema. */
function shapeOf(event: HistoryEvent): string {
  return [
    event.type,
    ...(event.type === 'sample'
      ? [
          event.probe,
          event.error ??
            Object.entries(event.value as object)
              .map(([key, value]) => `${key} ${value === null}`)
              .join(),
        ]
      : 'phase' in event
        ? [event.phase]
        : []),
  ].join(' ')
}
