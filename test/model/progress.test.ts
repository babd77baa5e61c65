// The real runner takes as long as the dry run says, and always says what it is doing.
import { expect, test } from 'vitest'
import { loadNamed } from '../../app/catalogue/catalogue.ts'
import { expectedTimes } from '../../app/catalogue/schedule.ts'
import { usualTimesOf } from '../../app/catalogue/usual-times.ts'
import { Underway, type Task } from '../../reports/underway.ts'
import { plainCase, plainTiming } from './case.ts'
import { targetOf } from './rig/target.ts'
import { simulate } from './simulate.ts'

const scenarios = ['any/primary-power-loss', 'any/standby-power-loss']
const limits = { outage: 30_000 }
const target = { ...targetOf(plainCase('', { limits })), twin: true }
const usual = usualTimesOf(target)
const timing = { ...plainTiming, failoverMs: usual.failover, rejoinMs: usual.boot - plainTiming.bootMs }
const { events } = await simulate(plainCase('', { scenarios, timing, limits }))

test('a cluster with the usual times ends within the estimate, and not much sooner', async () => {
  const ends = events.flatMap(event => (event.type === 'scenario' && event.phase === 'end' ? event.t : []))
  const expected = await expectedTimes(target, await loadNamed(scenarios, target.system))
  for (const [index, expectedMs] of expected.entries()) {
    const tookMs = ends[index]! - (ends[index - 1] ?? 0)
    expect(tookMs).toBeLessThan(expectedMs)
    // The model's nodes take no time to be audited.
    expect(tookMs).toBeGreaterThan(0.9 * (expectedMs - usual.scenario))
  }
})

test('every wait has a name, and one for health says what fails', () => {
  const underway = new Underway()
  const spans: { t: number; task: Task | undefined }[] = []
  for (const event of events) {
    underway.take(event)
    if (underway.current !== spans.at(-1)?.task) spans.push({ t: event.t, task: underway.current })
  }
  const lasting = spans.filter(({ t }, index) => (spans[index + 1]?.t ?? t) - t > plainTiming.bootMs + 1000)
  expect(lasting.map(({ task }) => [task?.activity ?? task?.step.title, task?.observed ?? []].flat().join(': ')))
    .toMatchInlineSnapshot(`
    [
      "find the primary: not n2 or n3",
      "degraded",
      "degraded",
      "the cluster is healthy: n1 fails its health check (\`healthCheck\`)",
      "watch the recovered cluster for a failback or a late outage",
      "hold",
      "the cluster is healthy: n1 fails its health check (\`healthCheck\`)",
      "watch the recovered cluster for a failback or a late outage",
    ]
  `)
})
