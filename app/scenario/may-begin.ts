// The conditions for starting a scenario. If one is not met, nothing is done to the cluster.
import type { Facts } from '../../harness/history/facts.ts'
import { endOfHistory, readHistory } from '../../harness/history/history.ts'
import { messageOf } from '../../harness/text/error-text.ts'
import { hostTooLate } from '../../harness/checks/tolerances/overloaded-host.ts'
import { message } from '../../harness/message.ts'
import { findLogs } from '../../harness/probes/find-logs.ts'
import { limitsFor, type Scenario } from '../../harness/scenario/scenario.ts'
import { faultKinds } from '../../harness/systems/index.ts'
import type { Reading } from '../../harness/systems/contract/reading.ts'
import type { Opened } from '../../harness/systems/contract/system.ts'
import { Diagnosing } from '../../harness/systems/shared/diagnosing.ts'
import { now } from '../../harness/time/clock.ts'
import { doing } from '../../harness/history/activity.ts'
import type { Writer } from '../../harness/workload/workload.ts'
import { asksFor, lackingFor } from '../catalogue/capabilities.ts'
import { damageOf } from '../catalogue/choose.ts'
import { refusedBy } from '../catalogue/dry-run.ts'
import { earlierLeftovers, nodesThatAreOff } from './preconditions.ts'
import { replacedIn } from '../../harness/systems/index.ts'
import { readAll, uncheckedBy, type ReadingFound } from './readings.ts'
import { headOf, type ScenarioResult } from './result.ts'
import type { Session } from './session.ts'
import { probesCatchUp, steadyWithinFor, untilHealthy } from './steady.ts'
import { openLeases, stepChange } from '../../harness/leases/journal.ts'

/** The result of a scenario that does not start. */
export async function resultIfNotStarted(
  scenario: Scenario,
  { context, interrupted, journal, stoppedBy }: Session,
): Promise<ScenarioResult | undefined> {
  const refused = await refusedBy(context.target, scenario)
  if (refused) return notBegun(scenario, 'skipped', refused)
  if (!context.attended && context.needPerson?.includes(scenario.id))
    return notBegun(
      scenario,
      'skipped',
      message(
        'reason.answer-needed',
        'it needs a person, and nobody attends (run it in a terminal, or with --dashboard)',
      ),
    )
  if (interrupted.aborted) return interruptedEarly(scenario)
  if (stoppedBy) return { ...notBegun(scenario, 'unfit', stoppedBy.why), ...stoppedBy }
  const state = journal.read()
  const { made: left, leases } = state
  // The cluster may look healthy, while the next case takes away what is left of its redundancy.
  const open = openLeases(state).find(({ fault }) => context.target.testPlan ?? fault.kind === stepChange)
  if (open) return notBegun(scenario, 'unfit', `${open.fault.title} is not healed`)
  if (
    scenario.needs.includes('upgrade') &&
    !('back' in (context.target.upgrade ?? {})) &&
    leases.some(
      ({ fault, phase }) => faultKinds[fault.kind]?.effect(fault.parameters) === 'upgraded' && phase !== 'cancelled',
    )
  )
    return notBegun(scenario, 'skipped', 'an earlier scenario upgraded the nodes irreversibly')
  return scenario.destroys && left.length > 0
    ? notBegun(
        scenario,
        'unfit',
        `it ${damageOf(scenario)}, and the cluster still has test data from an earlier scenario: ${left.join(', ')}`,
      )
    : undefined
}

/**
 * A real cluster must be healthy and meet its preconditions before the first fault; returns the scenario's result if
 * it does not. A twin with a planted defect is tested as it is.
 */
export async function becomesSteady(
  scenario: Scenario,
  session: Session,
  opened: Opened<unknown>,
  signal: AbortSignal,
): Promise<ScenarioResult | undefined> {
  const { context, system, access, browser, interrupted } = session
  if (context.defects.length > 0) return undefined
  const unhealthy = await resultIfUnhealthy(scenario, session, opened, signal)
  // A cluster that is still forming cannot answer. If it stays unhealthy, a precondition may name the cause.
  const unmet = (await system.unmetPreconditions?.(access, browser, signal)) ?? []
  if (unmet.length === 0) return unhealthy
  if (interrupted.aborted) return unhealthy ?? interruptedEarly(scenario)
  const why = [...unmet, ...(unhealthy ? [unhealthy.why] : [])].join('\n')
  session.stoppedBy = { why, clusterInDoubt: true, ...(unhealthy?.spoiled && { spoiled: unhealthy.spoiled }) }
  return { ...notBegun(scenario, 'unfit', why), ...session.stoppedBy }
}

async function resultIfUnhealthy(
  scenario: Scenario,
  session: Session,
  opened: Opened<unknown>,
  signal: AbortSignal,
): Promise<ScenarioResult | undefined> {
  const { context, history, interrupted } = session
  const leftovers = await earlierLeftovers(session, signal)
  if (leftovers !== undefined) return { ...notBegun(scenario, 'unfit', leftovers), clusterInDoubt: true }
  // This comes first, because a broken command would make the cluster look unhealthy. If a node cannot be reached
  // yet, the commands are measured once the cluster is healthy.
  const untrusted = await resultIfUntrusted(scenario, session, signal).catch(() => undefined)
  if (untrusted) return untrusted
  const before = endOfHistory(context.historyPath)
  const from = now(history.clock)
  const { hostLateMs: limitMs } = limitsFor(scenario, context.target).bounds
  using diagnosing = new Diagnosing(session.wasHealthy ? {} : session.system, session.access)
  const health = diagnosing.explained(signal => opened.health(signal))
  try {
    const waiting = { within: steadyWithinFor(scenario, session), signal }
    const { value } = await untilHealthy('the cluster is healthy before the first fault', { health }, session, waiting)
    session.wasHealthy = true
    session.activeAtFirst ??= value
    return await resultIfUntrusted(scenario, session, signal)
  } catch (error) {
    const spoiled = hostTooLate(readHistory(context.historyPath, { after: before }), { from, limitMs })
    const off = await nodesThatAreOff(session)
    const diagnosis = session.wasHealthy ? undefined : diagnosing.latest
    // The polls below the first line repeat the diagnosis.
    const why = diagnosis ? [diagnosis, messageOf(error).split('\n')[0]] : [messageOf(error)]
    return {
      ...notBegun(scenario, interrupted.aborted ? 'interrupted' : 'unfit', [...off, ...why].join('\n')),
      ...(spoiled === undefined || off.length > 0 ? {} : { spoiled }),
      clusterInDoubt: true,
    }
  }
}

/** Which nodes are primaries shows only now. If that cannot be found out, the scenario itself reports it. */
export async function resultWithoutStandby(
  scenario: Scenario,
  opened: Opened<unknown>,
  signal: AbortSignal,
): Promise<ScenarioResult | undefined> {
  if (!scenario.needs.includes('standby')) return undefined
  const why = await opened.whyNoStandby?.(signal, scenario.destroys !== undefined).catch(() => undefined)
  return why === undefined ? undefined : notBegun(scenario, 'skipped', why)
}

/**
 * The clients' setup can create a replicated group, whose leader is then the primary. That is no failover, so it comes
 * before the scenario. Returns the scenario's result if the cluster is not healthy afterwards.
 */
export async function setUpClients(
  scenario: Scenario,
  session: Session,
  { writer, opened, facts }: { writer: Writer | undefined; opened: Opened<unknown>; facts: Facts },
  signal: AbortSignal,
): Promise<ScenarioResult | undefined> {
  if (!session.context.target.workload || !asksFor(scenario, 'workload')) return undefined
  // The scenario itself reports a failed setup and a silent probe.
  if (!(await writer?.setUp?.(signal).catch(() => false))) return undefined
  const unfit = await becomesSteady(scenario, session, opened, signal)
  if (unfit) await writer?.close?.()
  else await probesCatchUp(session, facts, signal).catch(() => undefined)
  return unfit
}

/**
 * Tries every reading once per run on a healthy real cluster; those that fail are not checked. Returns the scenario's
 * result if one of its own checks needs such a reading.
 */
export async function readInPeace(
  scenario: Scenario,
  session: Session,
  signal: AbortSignal,
): Promise<ScenarioResult | undefined> {
  const { target } = session.context
  if (target.twin || session.readInPeace) return undefined
  const read = (only: (reading: Reading) => boolean): Promise<ReadingFound[]> =>
    readAll(target, { ...session, signal, only })
  const replaced = replacedIn(target)
  const found = await read(({ name }) => name in replaced || target.unwatched?.[name] === undefined)
  // A reading that only timed out stays in: dropping it would hide failures for the whole run.
  const odd = new Set(found.flatMap(({ reading, differs, unreadable }) => ((differs ?? unreadable) ? reading : [])))
  const findings =
    odd.size === 0
      ? found
      : [...found.filter(({ reading }) => !odd.has(reading)), ...(await read(({ name }) => odd.has(name)))]
  // Those facts are left out from now on, so the baseline needs a new reading.
  session.readInPeace = findings.filter(({ unreadable }) => !unreadable)
  target.unwatched = { ...target.unwatched, ...replaced, ...uncheckedBy(findings) }
  const lacking = lackingFor(target, scenario)
  return lacking === undefined ? undefined : notBegun(scenario, 'skipped', lacking)
}

/**
 * A case by hand starts in any state, because it may restore a node that the case before it has switched off. The
 * first one waits for health only to take the readings, which give the product's version.
 */
export async function readIfHealthy(
  scenario: Scenario,
  session: Session,
  opened: Opened<unknown>,
  signal: AbortSignal,
): Promise<ScenarioResult | undefined> {
  if (session.context.target.twin || session.readInPeace || session.waitedByHand) return undefined
  session.waitedByHand = true
  const waiting = { within: steadyWithinFor(scenario, session), signal }
  const health = await untilHealthy('the cluster is healthy', opened, session, waiting).catch(() => undefined)
  return health && readInPeace(scenario, session, signal)
}

/** If the cluster has none of the target's logs, they are not checked. */
export async function noteAbsentLogs(
  { context: { target }, system, access }: Session,
  signal: AbortSignal,
): Promise<void> {
  if (!system.log || lackingFor(target, { needs: ['logs', 'root-shell'] }) !== undefined) return
  // The check reports a node that cannot be asked.
  const found = await findLogs(access, system.log(target), signal).catch(() => undefined)
  if (found?.whyNone) target.unwatched = { ...target.unwatched, logs: found.whyNone }
}

/** Measures the user's commands once per run. Rejects if a node cannot be reached. */
async function resultIfUntrusted(
  scenario: Scenario,
  session: Session,
  signal: AbortSignal,
): Promise<ScenarioResult | undefined> {
  using _ = doing(session.history, 'calibration')
  session.calibrated ??= await session.system.calibrate?.(session.access, signal)
  const why = session.calibrated?.problems.join('\n')
  return why ? { ...notBegun(scenario, 'unfit', why), clusterInDoubt: true } : undefined
}

export function interruptedEarly(scenario: Scenario): ScenarioResult {
  return notBegun(scenario, 'interrupted', 'interrupted before it began')
}

function notBegun(scenario: Scenario, verdict: ScenarioResult['verdict'], why: string): ScenarioResult {
  return { ...headOf(scenario), verdict, why, failures: [], clusterInDoubt: false }
}
