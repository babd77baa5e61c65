// After a failover the service keeps the right time: licences, certificates and sessions expire by its clock.
import type { Check, ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { Tolerance } from '../../tolerance.ts'
import { offMs, skewMs, type ClockOffset } from '../analysis/clocks.ts'
import { evidenceOf, isRecord, memoized, readingsOf } from '../analysis/evidence.ts'
import { ended, faultsOf, sinceFault } from '../analysis/faults.ts'
import { conclude, finding, type Finding } from '../analysis/findings.ts'
import { isDown } from '../analysis/losses.ts'
import { atTime } from '../analysis/say.ts'
import { hasSurvivors } from '../rules.ts'

/** A Date header has whole seconds, so each of two readings is up to half a second off. */
const resolutionMs = 1000
const syncMs = 120_000

const clockSkew: Tolerance = {
  name: 'service-clock-skew',
  allows: `a service clock that moves by at most ${sayMs(skewMs)}`,
  reason: 'The clocks of two nodes differ a little, and a virtual machine starts from a clock with whole seconds.',
}
const syncAfterBoot: Tolerance = {
  name: 'clock-sync-after-boot',
  allows: `a wrong clock at a node's own endpoint in the first ${sayMs(syncMs)} after that node's return`,
  reason: 'A node that has just booted may answer before NTP has set its clock.',
}

interface Sample extends ClockOffset {
  t: number
}

interface Clock {
  called: string
  node: string | undefined
  before: Sample[]
  after: Sample[]
}

export const serviceClockIsRight: Check = {
  name: 'service-clock-is-right',
  title: 'No clock drift',
  topic: 'clock accuracy',
  judges: hasSurvivors,
  evidence: ['service-clock'],
  statement: "After a fault, the service's clock in its HTTP Date header is correct or unchanged.",
  bounds: [],
  tolerances: [clockSkew, syncAfterBoot],
  applies: view => evidenceOf(view).samples.has('service-clock'),
  unwatched: view =>
    clocksOf(view).clocks.length > 0 ? undefined : 'no endpoint sent an HTTP Date header before the first fault',
  judge(view) {
    const { clocks, odd } = clocksOf(view)
    const samples = clocks.flatMap(clock =>
      clock.after.map(sample => ({ clock, look: sample, offMs: offMs(clock.before, sample) })),
    )
    const wrong = samples.filter(({ offMs }) => offMs > skewMs)
    const counted = wrong.filter(({ clock, look: sample }) => !hasJustReturned(view, clock.node, sample.t))
    return conclude({
      broken: clocks.flatMap(clock => {
        const first = counted.find(one => one.clock === clock)
        return first ? [moved(view, clock, first.look)] : []
      }),
      missing: [
        ...odd,
        ...(clocks.length === 0 ? [finding('no clock was read before the first fault')] : []),
        ...clocks.flatMap(({ called, after }) =>
          after.length === 0 ? [finding(`${called} sent no Date header after the first fault`)] : [],
        ),
      ],
      seen: () => finding(`the clock was right in ${samples.length - wrong.length} responses after the first fault`),
      tolerated: [
        samples.some(({ offMs }) => offMs > resolutionMs && offMs <= skewMs) && clockSkew,
        counted.length < wrong.length && syncAfterBoot,
      ],
    })
  },
}

/** The endpoints whose clock was read before the first fault. */
const clocksOf = memoized((view): { clocks: Clock[]; odd: Finding[] } => {
  const { readings, odd } = readingsOf(view, { probe: 'service-clock' }, readClock)
  const { began = Infinity, phases } = faultsOf(view)[0] ?? {}
  const samples = readings.flatMap(({ t, end, node, value }) =>
    value ? [{ t, node, errorMs: (end - t) / 2, ...value }] : [],
  )
  const byEndpoint = Map.groupBy(
    samples,
    ({ endpoint, node }) => `the endpoint ${endpoint}${node === undefined ? '' : ` of ${node}`}`,
  )
  const clocks = Array.from(byEndpoint, ([called, own]) => ({
    called,
    node: own[0]?.node,
    before: own.filter(({ t }) => t < began),
    after: own.filter(({ t }) => t >= (phases?.proven ?? began)),
  }))
  return { clocks: clocks.filter(({ before }) => before.length > 0), odd }
})

function readClock(value: unknown): { endpoint: string; aheadMs: number } | undefined {
  if (!isRecord(value) || typeof value.endpoint !== 'string' || typeof value.aheadMs !== 'number') return undefined
  return { endpoint: value.endpoint, aheadMs: value.aheadMs }
}

function hasJustReturned(view: ScenarioView, node: string | undefined, t: number): boolean {
  return faultsOf(view).some(
    fault => fault.node === node && isDown(fault.effect) && t >= fault.began && t <= ended(fault) + syncMs,
  )
}

function moved(view: ScenarioView, { called, before }: Clock, { t, aheadMs }: Sample): Finding {
  const byMs = aheadMs - (before.at(-1)?.aheadMs ?? 0)
  const jump = `${sayMs(Math.round(Math.abs(byMs) / 1000) * 1000)} ${byMs > 0 ? 'forward' : 'back'}`
  return finding(
    `expected the clock of ${called} to stay right; it had jumped ${jump} ${atTime(t)} (${sinceFault(view, t)})`,
    t,
  )
}
