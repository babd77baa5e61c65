// Runs one scenario through its stages: steady, fault, observe, heal, settle, judge. Whatever happens, all faults are
// healed, the evidence is fetched and the checks are judged.
import { scenariosOf, type ScenarioView } from '../../harness/check.ts'
import { writeLimitName } from '../../harness/checks/analysis/no-outage.ts'
import type { NamedVerdict } from '../../harness/checks/judge.ts'
import { hostOverloadIn } from '../../harness/checks/tolerances/overloaded-host.ts'
import { endOfHistory, readHistory, type LimitValues } from '../../harness/history/history.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { judgeScenario } from '../../harness/systems/checks.ts'
import { messageOf } from '../../harness/text/error-text.ts'
import { aborted, either, limited, type Deadline } from '../../harness/time/deadline.ts'
import { milliseconds, type Duration } from '../../harness/time/duration.ts'
import { Timing } from '../catalogue/timing.ts'
import { announce } from './announce.ts'
import { Baseline } from './baseline.ts'
import { equip, type Equipment } from './equipment.ts'
import {
  becomesSteady,
  interruptedEarly,
  noteAbsentLogs,
  readIfHealthy,
  readInPeace,
  resultIfNotStarted,
  resultWithoutStandby,
  setUpClients,
} from './may-begin.ts'
import { scenarioResultOf } from './outcome.ts'
import { connectOwnSteps, type OwnSteps } from './own-steps.ts'
import { Packets } from './packets.ts'
import type { Participant } from './participant.ts'
import { participantsIn } from './participants.ts'
import { Problems } from './problems.ts'
import { noteProductVersions } from './product-version.ts'
import { brokenInvariant } from './proven-failure.ts'
import type { ReadingFound } from './readings.ts'
import { prepareRepair, repair } from './repair.ts'
import type { ScenarioResult } from './result.ts'
import type { Session } from './session.ts'
import { keepStartLogs } from './start-logs.ts'
import { stateSnapshotsFor } from './state-snapshots.ts'
import { isSteady, recordSettled, settlesWithin } from './steady.ts'
import { foregone, redForGood, type EarlyStopOptions } from './stop-early.ts'
import { markExpected } from '../../reports/verdict/expected-failures.ts'
import { causesFirst } from '../../reports/verdict/topics.ts'
import { doing } from '../../harness/history/activity.ts'

/** Without `timing` from a dry run, the scenario gets the usual timeout and deadlines. */
export async function conduct(
  scenario: Scenario,
  session: Session,
  timing = new Timing(session.context.target, scenario, []),
): Promise<ScenarioResult> {
  const refused = await resultIfNotStarted(scenario, session)
  if (refused) return refused
  await using cleanup = new AsyncDisposableStack()
  const begun = await begin(await equip({ scenario, session, timing, cleanup })).catch((error: unknown) => {
    if (!session.interrupted.aborted) throw error
    return interruptedEarly(scenario)
  })
  if ('verdict' in begun) return begun
  const running = await startObserving(begun)
  endOnFailure(running)
  await runBody(running)
  const healed = await heal(running)
  await settle(healed)
  await stopObserving(healed)
  return await conclude(healed)
}

/** Timeouts for reading back and fetching evidence, and for saving the packet capture. */
const afterwards: Duration = '3min'

interface Begun extends Equipment {
  /** where the scenario's events start in the history file */
  historyOffset: number
  checks: string[]
  limits: LimitValues
  /** the readings of the healthy cluster that have just been taken */
  found: ReadingFound[] | undefined
}

/** Announces the scenario once the cluster is steady. Resolves with a result instead if it cannot begin. */
async function begin(equipment: Equipment): Promise<Begun | ScenarioResult> {
  const { scenario, session, opened, decisive } = equipment
  const { signal } = equipment.limit
  const historyOffset = endOfHistory(session.context.historyPath)
  using _ = doing(session.history, 'preconditions')
  const asked = performance.now()
  const known = session.readInPeace
  const unfit = scenario.byHand
    ? await readIfHealthy(scenario, session, opened, signal)
    : ((await becomesSteady(scenario, session, opened, signal)) ??
      (await resultWithoutStandby(scenario, opened, signal)) ??
      (await readInPeace(scenario, session, signal)) ??
      (await setUpClients(scenario, session, equipment, signal)))
  if (unfit?.verdict === 'unfit') await keepStartLogs(session)
  if (unfit) return unfit
  if (!scenario.byHand) await noteAbsentLogs(session, signal)
  await noteProductVersions(session, signal)
  const { checks, limits } = announce(scenario, session, performance.now() - asked)
  const samples = session.calibrated?.samples ?? []
  session.history.append(...samples.map(sample => ({ type: 'sample' as const, ...sample })))
  decisive.checks = checks
  const found = (known ? undefined : session.readInPeace) ?? session.unchanged
  session.unchanged = undefined
  return { ...equipment, historyOffset, checks, limits, found }
}

interface Running extends Begun {
  baseline: Baseline
  packets: Packets
  participants: Participant[]
  steps: OwnSteps
  problems: Problems
  /** the checks whose failure is all that the run wants to see */
  earlyStop: EarlyStopOptions
  /** aborted when the invariants need no more watching */
  settled: AbortController
}

async function startObserving(begun: Begun): Promise<Running> {
  const { scenario, session, timing, story, live, cleanup } = begun
  const { access, context } = session
  const { signal } = begun.limit
  using _ = doing(session.history, 'recorders')
  const problems = new Problems()
  const baseline = cleanup.use(new Baseline(session))
  const packets = cleanup.use(await Packets.start({ access, run: context.run, signal }))
  const participants = scenario.byHand
    ? []
    : participantsIn({ ...begun, snapshots: stateSnapshotsFor(scenario, session) })
  const steps = cleanup.use(connectOwnSteps(story, session, { live, participants, timeoutMs: timing.timeoutMs }))
  await problems.attempt('running services', () => prepareRepair(scenario, session, signal))
  for (const { begins, start } of participants) await problems.attempt(begins, async () => start?.(signal))
  const checks = begun.checks.filter(check => context.until.includes(check))
  const earlyStop = { historyPath: context.historyPath, scenario: scenario.id, checks }
  return { ...begun, baseline, packets, participants, steps, problems, earlyStop, settled: new AbortController() }
}

/** Judges in the background, and aborts the body as soon as its result is certain. */
function endOnFailure({ earlyStop, live, limit, decisive, decided, settled, problems, cleanup }: Running): void {
  const { signal } = limit
  if (earlyStop.checks.length > 0) foregone({ ...earlyStop, signal }).catch((why: unknown) => decided.abort(why))
  const observing = cleanup.use(either(signal, settled.signal))
  brokenInvariant(live, decisive, observing.signal).then(
    failure => {
      problems.bodyError ??= failure
      decided.abort(failure)
    },
    // The complete history is judged in any case.
    () => undefined,
  )
}

/** Never rejects. */
async function runBody(running: Running): Promise<void> {
  const { scenario, story, opened, leases, pace, problems } = running
  const { signal } = running.limit
  try {
    await startClients(running)
    if (scenario.checksNeedingFault) story.stage('observe')
    await Promise.race([scenario.body(opened.given as never), aborted(signal)])
    if (story.unsettled.length > 0)
      throw new Error(`the scenario ended without awaiting: ${story.unsettled.join(', ')}`)
    // A fault that the scenario leaves in force is undone first.
    if (leases.open === 0) await pace?.atTheEnd()
  } catch (error) {
    problems.bodyError ??= error
  }
}

async function startClients(running: Running): Promise<void> {
  const { scenario, session, clients, unsynced, baseline } = running
  const { signal } = running.limit
  using _ = doing(session.history, 'baseline')
  await clients.start(signal)
  await unsynced.begin(scenario, session.access)
  if (!scenario.byHand) await baseline.recorded(signal)
}

interface Healed extends Running {
  /** what could not be undone, with instructions */
  unhealed: string[]
  /** how long the cluster may take to become healthy */
  settling: Duration
  /** the timeout for that and for fetching the evidence */
  fetching: Deadline
  /** a check of `earlyStop` still fails, so the recovery and most evidence can be skipped */
  isDecided: boolean
}

async function heal(running: Running): Promise<Healed> {
  const { story, leases, steps, limits, earlyStop, decisive, problems, cleanup } = running
  story.stage('heal')
  using _ = doing(running.session.history, 'undo')
  // Healing has its own timeout, because the body may have ended by timeout, by Ctrl-C or by an early verdict.
  const healing = cleanup.use(limited(leases.healingLimitMs))
  leases.close()
  decisive.isHealing = true
  const { left: unhealed, lapsed } = await leases.healAll(healing.signal)
  decisive.isHealing = false
  problems.ofRunner.push(...lapsed)
  if (problems.hasEndedEarly && unhealed.length === 0) unhealed.push(...(await leases.putInForce()))
  unhealed.push(...(await steps.undo()))
  const settling = settlesWithin(settlesInFull(running) ? undefined : problems.bodyError, limits)
  const fetching = cleanup.use(limited(milliseconds(settling) + milliseconds(afterwards)))
  // Judge again, since a heal may excuse an earlier failure.
  const mayBeDecided = problems.hasEndedEarly && earlyStop.checks.length > 0
  const isDecided = mayBeDecided && (await redForGood(earlyStop, fetching.signal)) !== undefined
  return { ...running, unhealed, settling, fetching, isDecided }
}

/** A failure that may be expected must not hide another in the recovery, or leave the next scenario a sick cluster. */
function settlesInFull({ problems, decisive: { excused = [] } }: Running): boolean {
  return !problems.hasEndedEarly || (problems.hasFailed && excused.length > 0)
}

async function settle(healed: Healed): Promise<void> {
  const { scenario, session, story, clients, live, limits, problems, unhealed, fetching, isDecided } = healed
  if (unhealed.length > 0 || scenario.destroys === 'for good' || scenario.byHand || isDecided) return
  story.stage('settle')
  await problems.attempt('settle', () => watchRecovery(healed))
  if (!settlesInFull(healed)) return
  // The clients are still running: stopping them at the last heal would cut a write stall short of its limit.
  using _ = fetching.stopClock()
  using _writing = doing(session.history, 'writes')
  await problems.attempt('writing', () =>
    clients.acknowledgedAgain({ stallMs: limits[writeLimitName(live.read())], signal: session.interrupted }),
  )
}

async function watchRecovery(healed: Healed): Promise<void> {
  const { scenario, session, opened, facts, recovery, decided, settling: within, fetching } = healed
  using _confirming = doing(session.history, 'recovery')
  // The recovery limit may be many minutes. A scenario that is interrupted already waits only briefly.
  using waiting = either(
    fetching.signal,
    session.interrupted.aborted && !settlesInFull(healed) ? undefined : session.interrupted,
  )
  const steadyAfterMs = await isSteady(opened, session, { within, signal: waiting.signal })
  if (settlesInFull(healed)) {
    using _ = fetching.stopClock()
    // A failback that began during the watch has to end before it can be judged.
    if (await recovery.atTheEnd(decided.signal))
      await isSteady(opened, session, { within, signal: session.interrupted })
  }
  await recordSettled(scenario, session, facts, { steadyAfterMs, signal: fetching.signal })
}

async function stopObserving(healed: Healed): Promise<void> {
  const { participants, settled, problems, unhealed, fetching, isDecided } = healed
  settled.abort()
  using _ = doing(healed.session.history, 'evidence')
  const finished = !problems.hasEndedEarly
  const ending = { signal: fetching.signal, decided: isDecided, healed: unhealed.length === 0, finished }
  for (const { ends, stop } of participants.toReversed()) await problems.attempt(ends, async () => stop?.(ending))
}

/** Ends and judges the scenario, and leaves the cluster ready for the next one. */
async function conclude(healed: Healed): Promise<ScenarioResult> {
  const { scenario, session, story, ended, writer, packets, leftovers, returns, problems, unhealed } = healed
  const { error } = problems
  const { excused = [] } = healed.decisive
  const endedAt = recordEnd(scenario, session, excused.length > 0 ? problems : { error })
  ended.abort()
  // Undoing the clients' setup can move the primary, so it comes after the scenario. A failure says nothing about that.
  await writer?.close?.().catch(() => undefined)
  const { view, verdicts } = judge(healed)
  if (error || verdicts.some(({ verdict }) => verdict !== 'pass')) {
    using _ = doing(session.history, 'evidence')
    using keeping = limited(milliseconds(afterwards))
    await packets.keep({ scenario: scenario.id, endedAt, story, history: session.history, signal: keeping.signal })
  }
  if (unhealed.length === 0) {
    await repair(scenario, session)
    const isJudged = settlesInFull(healed) || verdicts.some(({ verdict }) => verdict === 'fail')
    if (isJudged && !session.interrupted.aborted) returns.judged()
    unhealed.push(...(await returns.awaited()))
  }
  const result = scenarioResultOf({
    scenario,
    verdicts: causesFirst(verdicts, session.system.checks),
    error,
    unhealed,
    interrupted: session.interrupted.aborted,
    isRecoveryUnseen: !returns.areAwaited,
    destroying: leftovers.destroying,
    spoiled: hostOverloadIn(view, verdicts) ?? problems.droppedByHost,
  })
  return { ...result, failures: markExpected(result.failures, excused, view.events, verdicts) }
}

/** Returns the time of the event. */
function recordEnd(
  scenario: Scenario,
  { history, productVersions }: Session,
  { error, doubt }: Partial<Problems>,
): number {
  const [endedAt = 0] = history.append({
    type: 'scenario',
    scenario: scenario.id,
    phase: 'end',
    ...(productVersions.size > 0 && { productVersions: [...productVersions] }),
    ...(error ? { error: messageOf(error) } : {}),
    ...(doubt !== undefined && { doubt }),
  })
  return endedAt
}

/** Judges by the checks that stopped the scenario early, or else by all, and appends the verdicts to the history. */
function judge(healed: Healed): { view: ScenarioView; verdicts: NamedVerdict[] } {
  const { scenario, historyOffset, earlyStop, isDecided } = healed
  const { context, history } = healed.session
  const events = readHistory(context.historyPath, { after: historyOffset })
  const view = scenariosOf(events).findLast(({ scenario: id }) => id === scenario.id)
  if (!view) throw new Error(`the history of ${scenario.id} is gone: ${context.historyPath}`)
  const verdicts = judgeScenario(view, isDecided ? earlyStop.checks : undefined, scenario.customChecks)
  history.append(...verdicts.map(verdict => ({ type: 'verdict' as const, scenario: scenario.id, ...verdict })))
  return { view, verdicts }
}
