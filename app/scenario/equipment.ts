// Builds what one scenario works with: its timeout, leases, story and clients, and the cluster that its body gets.
import { phaseAt } from '../../harness/checks/analysis/phases.ts'
import { Cluster } from '../../harness/cluster.ts'
import { followFacts, type Facts } from '../../harness/history/facts.ts'
import { RestartWatch } from '../../harness/kubernetes/restart-watch.ts'
import { Leases, type LeasePace } from '../../harness/leases/lease.ts'
import { PowerWatch, type BootWatch } from '../../harness/leases/power-watch.ts'
import { attend } from '../../harness/person.ts'
import { uniqueOf } from '../../harness/run-context.ts'
import { faultDespiteNone } from '../../harness/scenario/disruption.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { withStatedLimits } from '../../harness/scenario/stated-limits.ts'
import { Story } from '../../harness/scenario/steps/story.ts'
import type { Opened } from '../../harness/systems/contract/system.ts'
import { faultKinds } from '../../harness/systems/index.ts'
import type { Target } from '../../harness/target/target.ts'
import { limited, type Deadline } from '../../harness/time/deadline.ts'
import { milliseconds } from '../../harness/time/duration.ts'
import type { Writer } from '../../harness/workload/workload.ts'
import { lackingFor } from '../catalogue/capabilities.ts'
import type { Timing } from '../catalogue/timing.ts'
import { Clients } from './clients.ts'
import { Holds } from './holds.ts'
import { Leftovers } from './leftovers.ts'
import { LiveView } from './live-view.ts'
import { Losses } from './losses.ts'
import { outlookOf } from './outlook.ts'
import { Pace, unhurried } from './pace.ts'
import { Pauses } from './pauses.ts'
import { failureSoFar, type Decisive } from './proven-failure.ts'
import { RecoveryWatch } from './recovery-watch.ts'
import { Returns } from './returns.ts'
import type { Session } from './session.ts'
import { isSteady, steadyWithinFor } from './steady.ts'
import { selfEnding } from './self-ending.ts'
import { UnsyncedWrites } from './unsynced-writes.ts'

interface Assignment {
  scenario: Scenario
  session: Session
  timing: Timing
  /** releases everything, in reverse order, when the scenario is over */
  cleanup: AsyncDisposableStack
}

interface Controls extends Assignment {
  /** with the limits that the scenario states */
  target: Target
  /** the scenario's timeout; its signal also aborts on Ctrl-C, and with the next two */
  limit: Deadline
  /** aborted after the scenario's last event */
  ended: AbortController
  /** aborted if a failure ends the scenario early */
  decided: AbortController
  /** which failures do that; it has no checks until they are announced */
  decisive: Decisive
  pauses: Pauses
  pace: Pace | undefined
}

interface FaultTools {
  power: BootWatch | undefined
  leasePace: LeasePace | undefined
  leases: Leases
  losses: Losses
  returns: Returns
  live: LiveView
  recovery: RecoveryWatch
  unsynced: UnsyncedWrites
}

interface StepTools {
  facts: Facts
  story: Story
  writer: Writer | undefined
  clients: Clients
  leftovers: Leftovers
}

export interface Equipment extends Controls, FaultTools, StepTools {
  opened: Opened<unknown>
}

export async function equip(assignment: Assignment): Promise<Equipment> {
  const controls = await controlsFor(assignment)
  const tools = { ...controls, ...faultToolsFor(controls), ...stepToolsFor(controls) }
  const opened = await openSystem(tools)
  tools.cleanup.defer(async () => {
    tools.facts.close()
    tools.pace?.close()
    await opened.close()
  })
  return { ...tools, opened }
}

async function controlsFor(assignment: Assignment): Promise<Controls> {
  const { scenario, session, timing, cleanup } = assignment
  const { context, interrupted } = session
  const target = withStatedLimits(context.target, scenario)
  const ended = new AbortController()
  const decided = new AbortController()
  const timeoutMs = timing.timeoutMs + milliseconds(steadyWithinFor(scenario, session))
  const limit = cleanup.use(limited(timeoutMs, interrupted, ended.signal, decided.signal))
  const excused = context.excused?.filter(entry => entry.scenario === scenario.id)
  const decisive = { checks: [], expected: context.expectedFailures, excused, destroys: scenario.destroys }
  const pauses = new Pauses(session, limit.signal)
  const pace = context.paced
    ? new Pace({ historyPath: context.historyPath, pauses, outlook: await outlookOf(target, scenario) })
    : undefined
  return { ...assignment, target, limit, ended, decided, decisive, pauses, pace }
}

function faultToolsFor({ scenario, session, target, limit, pace, cleanup }: Controls): FaultTools {
  const { context, system, access, history, journal, ownership } = session
  const shared = { access, journal, history, ...(ownership && { ownership }) }
  const Watch = target.kubernetes ? RestartWatch : PowerWatch
  const power = cleanup.use(system.mayFence ? new Watch(shared) : undefined)
  const leasePace = pace ?? (context.needPerson?.includes(scenario.id) ? unhurried : undefined)
  const leases = new Leases({ ...shared, kinds: faultKinds, power, pace: leasePace })
  const live = cleanup.use(new LiveView(context.historyPath))
  const recovery = new RecoveryWatch(scenario, session, { limit, live })
  return {
    power,
    leasePace,
    leases,
    losses: new Losses(leases, target),
    returns: new Returns(scenario, session),
    live,
    recovery,
    unsynced: new UnsyncedWrites(),
  }
}

function stepToolsFor({ scenario, session, timing, target, limit, pauses, cleanup }: Controls): StepTools {
  const { context, system, access, history, journal } = session
  const { historyPath, evidenceDir, without, attended, run } = context
  const facts = followFacts(historyPath, system.watch(target))
  const story = new Story({
    scenario: scenario.id,
    history,
    evidenceDir,
    signal: limit.signal,
    without: [...without, ...Object.keys(target.notApplicable ?? {})],
    checks: [...(scenario.customChecks ?? []), ...system.checks],
    changed: facts.changed,
    unwatched: needs => lackingFor(context.target, { needs }),
    ...(attended && { person: (question, until) => pauses.ask(question, until) }),
  })
  if (attended) cleanup.use(attend((task, until) => story.ask(task, until)))
  const writer = system.writer?.(target, access)
  const clients = new Clients({ target, access, history, journal, run }, scenario, writer, timing.timeoutMs)
  return { facts, story, writer, clients, leftovers: new Leftovers(target, journal) }
}

function openSystem(tools: Controls & FaultTools & StepTools): Promise<Opened<unknown>> {
  const { session, limit, story, facts, clients, leftovers, power, live } = tools
  const opening = session.system.open({
    cluster: clusterFor(tools),
    story,
    browser: session.browser,
    workload: clients.load,
    sampled: { facts, clock: session.history.clock },
    alsoWrite: (other, perSecond) => clients.alsoWrite(other, perSecond, limit.signal),
    unique: uniqueOf(session.context),
    activeAtFirst: () => session.activeAtFirst,
    willMake: prefix => leftovers.willMake(prefix),
    willDestroy: node => leftovers.willDestroy(node),
    destroyed: node => leftovers.destroyed(node),
    returnedEarly: () => power?.returnedEarly ?? [],
    isRejoining: node => phaseAt(live.read(), Infinity, node).name === 'rejoining',
  })
  story.requireKnownState = async () => resolveDoubt(await opening, tools)
  return opening
}

/** After an unreadable assertion, a fault or an action could hit the last good node, so it needs a healthy cluster. */
async function resolveDoubt(
  opened: Opened<unknown>,
  { scenario, session, story, limit: { signal } }: Controls & StepTools,
): Promise<void> {
  const { doubt } = story
  if (!doubt) return
  await isSteady(opened, session, { within: steadyWithinFor(scenario, session), signal }).catch(() => {
    signal.throwIfAborted()
    throw doubt
  })
  story.doubt = undefined
}

/** Each round of faults waits for the recovery from the last one, and is refused if the cluster has failed already. */
function clusterFor(tools: Controls & FaultTools & StepTools): Cluster {
  const { scenario, session, story, timing, target, leasePace, leases, losses, recovery, unsynced } = tools
  const holds = new Holds(tools)
  return new Cluster(target, session.access, {
    async inject(fault, options) {
      if (scenario.checksNeedingFault) throw new Error(faultDespiteNone)
      await unsynced.gathered(story.signal)
      await story.requireKnownState()
      if (leases.open === 0 && !options?.atOnce) await recovery.beforeFault(() => judgeEarlierRounds(tools))
      else if (!options?.atOnce) await recovery.confirm()
      tools.returns.beforeFault(fault)
      const deadline = timing.deadlineOf(fault, options, leasePace?.usualLength)
      const lease = await losses.inject(fault, { ...options, for: deadline })
      return faultKinds[fault.kind]?.untilOver ? selfEnding(lease, tools) : holds.of(lease)
    },
  })
}

/** Judging a long history holds the clients up, and the next fault must find them writing. */
async function judgeEarlierRounds({
  live,
  decisive,
  clients,
  limit,
}: Controls & FaultTools & StepTools): Promise<void> {
  const view = live.read()
  const failure = failureSoFar(view, decisive)
  if (failure) throw failure
  if (phaseAt(view, Infinity).name === 'recovered') await clients.caughtUp(limit.signal)
}
