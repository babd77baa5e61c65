// Runs one scenario through its stages: steady, fault, observe, heal, settle, judge. Whatever happens, all faults are
// healed, the evidence is fetched and the checks are judged.
import { AccessError } from '../../harness/access.ts'
import { scenariosOf, type ScenarioView } from '../../harness/check.ts'
import type { NamedVerdict } from '../../harness/checks/judge.ts'
import { hostOverloadIn } from '../../harness/checks/tolerances/overloaded-host.ts'
import { Cluster } from '../../harness/cluster.ts'
import { milliseconds, type Duration } from '../../harness/time/duration.ts'
import { messageOf } from '../../harness/text/error-text.ts'
import { followFacts } from '../../harness/history/facts.ts'
import { endOfHistory, readHistory } from '../../harness/history/history.ts'
import { Leases } from '../../harness/leases/lease.ts'
import { PowerWatch } from '../../harness/leases/power-watch.ts'
import { RestartWatch } from '../../harness/kubernetes/restart-watch.ts'
import { attend } from '../../harness/person.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { Story } from '../../harness/scenario/steps/story.ts'
import { judgeScenario } from '../../harness/systems/checks.ts'
import { faultKinds } from '../../harness/systems/index.ts'
import { NotObserved } from '../../harness/time/eventually.ts'
import { aborted, either, limited } from '../../harness/time/deadline.ts'
import { lackingFor } from '../catalogue/capabilities.ts'
import { announce } from './announce.ts'
import { Baseline } from './baseline.ts'
import { Clients } from './clients.ts'
import { stateSnapshotsFor } from './state-snapshots.ts'
import { Leftovers } from './leftovers.ts'
import { Holds } from './holds.ts'
import { LiveView } from './live-view.ts'
import { Losses } from './losses.ts'
import { becomesSteady, noteAbsentLogs, readInPeace, resultIfNotStarted, setUpClients } from './may-begin.ts'
import { scenarioResultOf } from './outcome.ts'
import { Packets } from './packets.ts'
import { outlookOf } from './outlook.ts'
import { Pace, unhurried } from './pace.ts'
import { Pauses } from './pauses.ts'
import { participantsIn } from './participants.ts'
import { brokenInvariant, failureSoFar } from './proven-failure.ts'
import { RecoveryWatch } from './recovery-watch.ts'
import { prepareRepair, repair } from './repair.ts'
import type { ScenarioResult } from './result.ts'
import { uniqueOf } from '../../harness/run-context.ts'
import { noteProductVersions } from './product-version.ts'
import type { Session } from './session.ts'
import { isSteady, recordSettled, settlesWithin, steadyWithinFor } from './steady.ts'
import { foregone, redForGood } from './stop-early.ts'
import { gatherUnsyncedWrites } from './unsynced-writes.ts'
import { withStatedLimits } from '../../harness/scenario/stated-limits.ts'
import { faultDespiteNone } from '../../harness/scenario/disruption.ts'
import { connectOwnSteps } from './own-steps.ts'
import { Timing } from '../catalogue/timing.ts'

/** Timeouts for reading back and fetching evidence, and for saving the packet capture. */
const afterwards: Duration = '3min'

/** Without `timing` from a dry run, the scenario gets the usual timeout and deadlines. */
export async function conduct(
  scenario: Scenario,
  session: Session,
  timing = new Timing(session.context.target, scenario, []),
): Promise<ScenarioResult> {
  const refused = await resultIfNotStarted(scenario, session)
  if (refused) return refused
  const { context, system, access, browser, history, journal, ownership, interrupted } = session
  const target = withStatedLimits(context.target, scenario)

  const ended = new AbortController()
  const decided = new AbortController()
  using limit = limited(
    timing.timeoutMs + milliseconds(steadyWithinFor(scenario, session)),
    interrupted,
    ended.signal,
    decided.signal,
  )
  const { signal } = limit
  const pauses = new Pauses(session, signal)
  const pace = context.paced
    ? new Pace({ historyPath: context.historyPath, pauses, outlook: await outlookOf(target, scenario) })
    : undefined
  const Watch = target.kubernetes ? RestartWatch : PowerWatch
  using power = system.mayFence ? new Watch({ access, journal, history, ownership }) : undefined
  const leasePace = pace ?? (context.needPerson?.includes(scenario.id) ? unhurried : undefined)
  const leases = new Leases({
    access,
    journal,
    history,
    kinds: faultKinds,
    power,
    ...(ownership && { ownership }),
    pace: leasePace,
  })
  using live = new LiveView(context.historyPath)
  const recovery = new RecoveryWatch(scenario, session, { limit, live })
  const holds = new Holds(live, { system, access, context: { ...context, target } })
  const facts = followFacts(context.historyPath, system.watch(target))
  const { evidenceDir, without } = context
  const story = new Story({
    scenario: scenario.id,
    history,
    evidenceDir,
    signal,
    without: [...without, ...Object.keys(target.notApplicable ?? {})],
    checks: [...(scenario.customChecks ?? []), ...system.checks],
    changed: facts.changed,
    unwatched: needs => lackingFor(context.target, { needs }),
    ...(context.attended && { person: (question, until) => pauses.ask(question, until) }),
  })
  using _attended = context.attended ? attend((task, until) => story.ask(task, until)) : undefined
  const writer = system.writer?.(target, access)
  const clients = new Clients(
    { target, access, history, journal, run: context.run },
    scenario,
    writer,
    timing.timeoutMs,
  )
  const leftovers = new Leftovers(target, journal)
  const losses = new Losses(leases, target)
  const opened = await system.open({
    cluster: new Cluster(target, access, {
      async inject(fault, options) {
        if (scenario.checksNeedingFault) throw new Error(faultDespiteNone)
        if (leases.open === 0 && !options?.atOnce) {
          await recovery.beforeFault()
          const failure = failureSoFar(live.read(), decisive)
          if (failure) throw failure
        }
        const deadline = timing.deadlineOf(fault, options, leasePace?.usualLength)
        return holds.of(await losses.inject(fault, { ...options, for: deadline }), signal)
      },
    }),
    story,
    browser,
    workload: clients.load,
    sampled: { facts, clock: history.clock },
    alsoWrite: (other, perSecond) => clients.alsoWrite(other, perSecond, signal),
    unique: uniqueOf(context),
    activeAtFirst: () => session.activeAtFirst,
    willMake: prefix => leftovers.willMake(prefix),
    willDestroy: node => leftovers.willDestroy(node),
    destroyed: node => leftovers.destroyed(node),
    returnedEarly: () => power?.returnedEarly ?? [],
  })
  await using _closed = {
    [Symbol.asyncDispose]: async () => {
      facts.close()
      pace?.close()
      await opened.close()
    },
  }

  const before = endOfHistory(context.historyPath)
  const asked = performance.now()
  const unfit = await becomesSteady(scenario, session, opened, signal)
  if (unfit) return unfit
  const known = session.readInPeace
  const blind = await readInPeace(scenario, session, signal)
  if (blind) return blind
  const unsettled = await setUpClients(scenario, session, { writer, opened, facts }, signal)
  if (unsettled) return unsettled
  await noteAbsentLogs(session, signal)
  await noteProductVersions(session, signal)
  const { checks, limits } = announce(scenario, session, performance.now() - asked)
  history.append(...(session.calibrated?.samples ?? []).map(sample => ({ type: 'sample' as const, ...sample })))
  const decisive = { checks, expected: context.expectedFailures, destroys: scenario.destroys }
  using baseline = new Baseline(session)

  const troubles: string[] = []
  const attempt = async (what: string, body: () => Promise<unknown>): Promise<void> => {
    try {
      await body()
    } catch (error) {
      troubles.push(`${what}: ${messageOf(error)}`)
    }
  }
  using packets = await Packets.start({ access, run: context.run, signal })
  const participants = participantsIn({
    scenario,
    session,
    story,
    facts,
    clients,
    writer,
    leftovers,
    losses,
    power,
    checks,
    snapshots: stateSnapshotsFor(scenario, session),
    live,
    limit,
    found: known ? undefined : session.readInPeace,
  })
  await using steps = connectOwnSteps(story, session, { live, participants, timeoutMs: timing.timeoutMs })
  await attempt('running services', () => prepareRepair(scenario, session, signal))
  for (const { begins, start } of participants) await attempt(begins, async () => start?.(signal))

  const until = checks.filter(check => context.until.includes(check))
  const enough = { historyPath: context.historyPath, scenario: scenario.id, checks: until }
  if (until.length > 0) foregone({ ...enough, signal }).catch((why: unknown) => decided.abort(why))
  let bodyError: unknown
  const settled = new AbortController()
  using observing = either(signal, settled.signal)
  brokenInvariant(live, decisive, observing.signal).then(
    failure => {
      bodyError ??= failure
      decided.abort(failure)
    },
    // The complete history is judged in any case.
    () => undefined,
  )
  try {
    await clients.start(signal)
    await gatherUnsyncedWrites(scenario, access, signal)
    await baseline.recorded(signal)
    if (scenario.checksNeedingFault) story.stage('observe')
    await Promise.race([scenario.body(opened.given as never), aborted(signal)])
    if (story.unsettled.length > 0)
      throw new Error(`the scenario ended without awaiting: ${story.unsettled.join(', ')}`)
    // A fault that the scenario leaves in force is undone first.
    if (leases.open === 0) await pace?.atTheEnd()
  } catch (error) {
    bodyError ??= error
  }

  // Healing has its own timeout, because the body may have ended by timeout, by Ctrl-C or by an early verdict.
  story.stage('heal')
  using healing = limited(leases.healingLimitMs)
  leases.close()
  const { left: unhealed, lapsed } = await leases.healAll(healing.signal)
  troubles.push(...lapsed)
  if (bodyError !== undefined && unhealed.length === 0) unhealed.push(...(await leases.putInForce()))
  unhealed.push(...(await steps.undo()))
  const settling = settlesWithin(bodyError, limits)
  using fetching = limited(milliseconds(settling) + milliseconds(afterwards))
  const after = fetching.signal
  // If the early verdict stands, the rest can be skipped. Judge again, since a heal may excuse an earlier failure.
  const stands = bodyError !== undefined && until.length > 0 && (await redForGood(enough, after)) !== undefined
  if (unhealed.length === 0 && scenario.destroys !== 'for good' && !stands) {
    story.stage('settle')
    await attempt('settle', async () => {
      const waiting = { within: settling, signal: after }
      const steadyAfterMs = await isSteady(opened, waiting)
      if (bodyError === undefined) {
        using _ = fetching.stopClock()
        // A failback that began during the watch has to end before it can be judged.
        if (await recovery.atTheEnd(decided.signal)) await isSteady(opened, { ...waiting, signal: interrupted })
      }
      await recordSettled(scenario, session, facts, { steadyAfterMs, signal: after })
    })
    // Stop the clients only now: stopping at the last heal would cut a write stall short of its limit.
    if (bodyError === undefined)
      await attempt('writing', () => clients.acknowledgedAgain({ stallMs: limits.writeStallMs, signal: interrupted }))
  }
  settled.abort()
  const ending = { signal: after, decided: stands, healed: unhealed.length === 0, finished: bodyError === undefined }
  for (const { ends, stop } of participants.toReversed()) await attempt(ends, async () => stop?.(ending))

  const error = bodyError ?? (troubles.length > 0 ? new Error(troubles.join('; ')) : undefined)
  const [endedAt = 0] = history.append({
    type: 'scenario',
    scenario: scenario.id,
    phase: 'end',
    ...(session.productVersions.size > 0 && { productVersions: [...session.productVersions] }),
    ...(error ? { error: messageOf(error) } : {}),
  })
  ended.abort()
  // Undoing the clients' setup can move the primary, so it comes after the scenario. A failure says nothing about that.
  await writer?.close?.().catch(() => undefined)
  const { view, verdicts } = judge(scenario, session, { after: before, names: stands ? until : undefined })
  if (error || verdicts.some(({ verdict }) => verdict !== 'pass')) {
    using keeping = limited(milliseconds(afterwards))
    await packets.keep({ scenario: scenario.id, endedAt, story, history, signal: keeping.signal })
  }
  if (unhealed.length === 0) await repair(scenario, session)
  return scenarioResultOf({
    scenario,
    verdicts,
    error,
    unhealed,
    interrupted: interrupted.aborted,
    destroying: leftovers.destroying,
    spoiled: hostOverloadIn(view, verdicts) ?? (troubles.length === 0 ? droppedByHost(bodyError) : undefined),
  })
}

/** Judges by the named checks, or else by the scenario's own, and appends the verdicts to the history. */
function judge(
  scenario: Scenario,
  { context, history }: Session,
  { after, names }: { after: number; names: string[] | undefined },
): { view: ScenarioView; verdicts: NamedVerdict[] } {
  const view = scenariosOf(readHistory(context.historyPath, { after })).findLast(
    ({ scenario: id }) => id === scenario.id,
  )
  if (!view) throw new Error(`the history of ${scenario.id} is gone: ${context.historyPath}`)
  const verdicts = judgeScenario(view, names, scenario.customChecks)
  history.append(...verdicts.map(verdict => ({ type: 'verdict' as const, scenario: scenario.id, ...verdict })))
  return { view, verdicts }
}

/** Requests that were in flight when the body ended, and were lost with a network interface of this host. */
function droppedByHost(error: unknown): string | undefined {
  const cause = error instanceof NotObserved ? error.blind : error
  return cause instanceof AccessError && cause.kind === 'host-changed' ? cause.message : undefined
}
