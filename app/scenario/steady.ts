// Before the first fault and after the last heal the cluster has to look steady, and the probes have to have seen it so.
import { atLeast, sayMs, type Duration } from '../../harness/time/duration.ts'
import type { Facts } from '../../harness/history/facts.ts'
import type { LimitValues } from '../../harness/history/history.ts'
import { message } from '../../harness/message.ts'
import { limitsFor, type Scenario } from '../../harness/scenario.ts'
import type { Opened } from '../../harness/systems/system.ts'
import { now } from '../../harness/time/clock.ts'
import { eventually } from '../../harness/time/eventually.ts'
import type { Session } from './session.ts'

/** Longest that a cluster may take to look steady before the first fault; after another scenario, as long as its bound allows. */
const steadyWithin: Duration = '30s'
/** Longest that a cluster may need to be whole again after the last heal, where its bound does not allow more. */
const settledWithinMs = 90_000
/**
 * Longest that probes may lag behind the history: they gather samples for 50 ms, ask a database that was down a second
 * later, for up to 2 s, and wait for a page as long as a browser does.
 */
const probesCatchUpWithin: Duration = '15s'

/** Waits until the cluster looks steady, and resolves with how long that took, in ms. */
export async function isSteady(
  opened: Opened<unknown>,
  waiting: { within: Duration; signal: AbortSignal },
): Promise<number> {
  const steady = await eventually('the cluster looks steady', signal => opened.health(signal), {
    ...waiting,
    every: '500ms',
  })
  return steady.tookMs
}

/** Waits until the probes have seen the steady cluster too, then writes the step that ends the watch. */
export async function recordSettled(
  scenario: Scenario,
  { context: { target }, system, history }: Session,
  facts: Facts,
  { steadyAfterMs, signal }: { steadyAfterMs: number; signal: AbortSignal },
): Promise<void> {
  const awaited = system
    .watch(target)
    .flatMap(({ probe, node, awaited }) => (awaited ? [{ probe, who: node ?? 'harness' }] : []))
  await probesPast(facts, now(history.clock), awaited, signal)
  history.append({
    type: 'step',
    step: `${scenario.id}#settled`,
    phase: 'end',
    stage: 'settle',
    title: message('step.cluster-looks-steady-again-after', 'the cluster looks steady again after {time}', {
      time: sayMs(steadyAfterMs),
    }),
  })
}

export function steadyWithinFor(scenario: Scenario, { activeAtFirst, context: { target } }: Session): Duration {
  const { convergenceMs = 0 } = limitsFor(scenario, target).bounds
  return atLeast(steadyWithin, activeAtFirst === undefined ? 0 : convergenceMs)
}

export function settlesWithin(finished: boolean, { convergenceMs = 0 }: LimitValues): Duration {
  return finished ? `${Math.max(settledWithinMs, convergenceMs)}ms` : '3s'
}

/** Settles when each of these probes has begun a look after that time. */
export async function probesPast(
  facts: Facts,
  t: number,
  probes: { probe: string; who: string }[],
  signal: AbortSignal,
): Promise<void> {
  await eventually(
    'the probes have looked once more',
    async () => {
      const behind = probes
        .map(sample => ({ ...sample, last: facts.lastLook(sample.probe, sample.who) }))
        .filter(({ last = -Infinity }) => last <= t)
      return {
        value: behind,
        satisfied: behind.length === 0,
        observed: behind
          .map(
            ({ probe, who, last }) =>
              `${probe} of ${who}: ${last === undefined ? 'never' : `last ${sayMs(t - last)} before`}`,
          )
          .join(', '),
      }
    },
    { within: probesCatchUpWithin, signal },
  )
}
