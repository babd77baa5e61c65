// The storage hangs from 10 s to 30 s. The service answers reads meanwhile, and restarts 5 s after the heal.
import { expect, test } from 'vitest'
import { scenariosOf } from '../../../../harness/check.ts'
import { analyzeEndpoints } from '../../../../harness/checks/analysis/availability.ts'
import { noRecoveryOutage } from '../../../../harness/checks/availability/no-recovery-outage.ts'
import { every, frame, inOrder } from '../small-clusters.ts'

const until = 70
const writes = { create: 'create', read: 'read', thing: 'zone' }
const within = (t, periods) => periods.some(([from, to]) => from * 1000 <= t && t < to * 1000)

function judge({ silent = [[35, 39]], stalled, paused = [], node }) {
  const endpoint = { name: 'gui', called: 'the GUI', http: 'http', node }
  const check = noRecoveryOutage({ door: 'the GUI', doors: analyzeEndpoints(() => [endpoint]), writes })
  const reads = ['gui-tcp', 'gui-http'].flatMap(probe =>
    every(200, until, t => ({
      t,
      type: 'sample',
      probe,
      from: 'harness',
      node,
      ...(within(t, silent)
        ? { error: 'timeout', tookMs: 1000 }
        : { value: { connected: true, status: 200 }, tookMs: 9 }),
    })),
  )
  const operations = every(200, until, t => ({
    t,
    type: 'op',
    client: 'zones',
    id: t,
    f: 'create',
    value: `zone-${t}`,
  }))
    .filter(({ t }) => !within(t, paused))
    .flatMap(op => [
      { ...op, phase: 'invoke' },
      { ...op, t: op.t + 15, ...(within(op.t, stalled) ? { phase: 'info', error: 'timeout' } : { phase: 'ok' }) },
    ])
  const faults = [{ fault: 'shared-volume', effect: 'hurt', node: 'node-1', from: 10, to: 30 }]
  const scenario = frame({ nodes: ['node-1', 'node-2'], faults, until, promises: [], bounds: { recoveryGapMs: 1500 } })
  const [view] = scenariosOf(inOrder([...scenario, ...reads, ...operations]))
  return check.judge(view).verdict
}

test.each([
  ['writes first succeed after the restart', { stalled: [[10, 39]] }, 'pass'],
  [
    'the service restarts twice',
    {
      stalled: [[10, 47]],
      silent: [
        [35, 39],
        [43, 47],
      ],
    },
    'fail',
  ],
  ['the clients paused during the fault', { stalled: [[10, 39]], paused: [[15, 25]] }, 'pass'],
  ['writes succeeded before the restart', { stalled: [[10, 31]] }, 'fail'],
  [
    'the restart interrupts the writes a second time',
    {
      stalled: [
        [10, 31],
        [34, 39],
      ],
    },
    'fail',
  ],
  ['reads stay down long after the writes are back', { stalled: [[10, 39]], silent: [[35, 45]] }, 'fail'],
  ['no write was tried between the heal and the restart', { stalled: [[10, 39]], paused: [[28, 36]] }, 'fail'],
  ['the endpoint is that of a node without a fault', { stalled: [[10, 39]], node: 'node-2' }, 'fail'],
])('%s', (_, story, verdict) => {
  expect(judge(story)).toBe(verdict)
})
