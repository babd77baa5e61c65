// A planned outage lasts from 10 to 60 s. The service must return within 10 s of its end, and serve at all other times.
import { expect, test } from 'vitest'
import { glossary } from '../../../../app/run/glossary.ts'
import { storedId } from '../../../../harness/history/stored-ids.ts'
import { judgeScenario } from '../../../../harness/systems/checks.ts'
import { answers, checks, fault, heal, interruption, viewOf as ssmView } from '../literal.ts'
import { viewOf, type Served, type Span } from '../served.ts'
import { outcome } from './outcome.ts'

const stop = { effect: 'stopped', node: 'app', from: 10, to: 60 } as const
const planned = { ...stop, plannedOutage: true } as const
const [outage, stall] = [storedId('check', 'outage-within-limit'), storedId('check', 'write-stall-within-limit')]
const others = (['no-recovery-outage', 'no-sporadic-read-errors', 'no-sporadic-write-errors'] as const).map(id =>
  storedId('check', id),
)

function down(...spans: Span[]): Served {
  return { faults: [planned], limits: { outageMs: 10_000 }, requests: spans, writes: spans }
}

function waited(from: number, to: number): Served['more'] {
  const step = { type: 'step', step: 'served', title: 'served', check: outage } as const
  return [
    { ...step, t: from * 1000, phase: 'begin' },
    { ...step, t: to * 1000, phase: 'end', outcome: 'pass' },
  ]
}

test.for<[string, Served, string[]]>([
  ['back at once', down({ from: 10, to: 60 }), []],
  ['back in time', down({ from: 10, to: 69 }), []],
  ['back in time on each node', { ...down({ from: 10, to: 69 }), eachNode: true }, []],
  [
    'refusing until it is back',
    { ...down(), requests: [{ from: 10, to: 69, status: 503 }], writes: [{ from: 10, to: 69, refused: true }] },
    [],
  ],
  ['slow meanwhile', { ...down(), requests: [{ from: 10, to: 58, slowMs: 2000 }] }, []],
  ['back too late', down({ from: 10, to: 71 }), [outage, stall]],
  ['down again later', down({ from: 10, to: 62 }, { from: 80, to: 88 }), others],
  ['stopped without a plan', { ...down({ from: 10, to: 60 }), faults: [stop] }, [outage, stall]],
  [
    'down since an earlier fault',
    {
      ...down({ from: 10, to: 60 }),
      faults: [
        { ...stop, node: 'n1' },
        { ...planned, from: 25 },
      ],
    },
    [outage, stall],
  ],
  [
    'down although the plan waits for it',
    {
      ...down({ from: 10, to: 45 }),
      more: waited(30, 45),
    },
    [outage, stall],
  ],
  [
    'late after the heal that the plan waits for',
    { ...down({ from: 10, to: 45 }), faults: [planned, { ...planned, node: 'db', to: 30 }], more: waited(44, 45) },
    [outage, stall],
  ],
])('a service that is %s', ([, served, failing]) => {
  const open = judgeScenario(viewOf(served), [outage, stall, ...others]).filter(({ verdict }) => verdict !== 'pass')
  expect(Object.fromEntries(open.map(({ check, verdict }) => [check, verdict]))).toEqual(
    Object.fromEntries(failing.map(check => [check, 'fail'])),
  )
})

test.for([
  [10, undefined],
  [60, 'the planned outage was due to end'],
  [65, 'the planned outage was due to end'],
] as const)('the figure of an outage until %i s says from when it counts', ([to, countedFrom]) => {
  const { outages = [] } = glossary().measure(viewOf(down({ from: 10, to })))
  expect(outages.map(one => [Math.round(one.ms / 1000), one.countedFrom])).toEqual([
    [Math.max(0, to - 60), countedFrom],
  ])
})

test.for([
  [69, 'pass'],
  [71, 'fail'],
] as const)("a product's service that is back at %i s", ([back, verdict]) => {
  const injected = fault(10, 'power-off').map(event => ({ ...event, plannedOutage: true as const }))
  const probes = [answers(0, 10), interruption(10, back), answers(back, 80)]
  const view = ssmView({ outageMs: 10_000 }, injected, heal(60, 'power-off'), ...probes)
  expect(outcome(checks[outage]!.judge(view))).toEqual([verdict, 'planned-outage'])
})
