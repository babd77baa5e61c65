// What a run would do, as data: `--plan` prints it as text, and `--plan --json` as it is.
import type { TestPlanEvent, ExpectedFailure } from '../../../harness/history/history.ts'
import { displayId, displayIds } from '../../../harness/history/stored-ids.ts'
import { afterBootOf } from '../../../harness/leases/after-boot.ts'
import { attendedLength } from '../../../harness/leases/limits.ts'
import { limitsFor, nobodyStates, otherOutages, setByPreset } from '../../../harness/scenario/scenario.ts'
import { saySource } from '../../../harness/source.ts'
import type { PlannedCommand } from '../../../harness/systems/contract/system.ts'
import { systemOf } from '../../../harness/systems/index.ts'
import { limitName, limitUnit } from '../../../harness/target/limit-names.ts'
import { addressOf, type Target, type TargetNode } from '../../../harness/target/target.ts'
import { formatAmount } from '../../../harness/units.ts'
import { count } from '../../../reports/say.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { exemptionsOn, checksOn, unprovableOn, unseenOn } from '../capabilities.ts'
import type { CatalogueEntry } from '../catalogue.ts'
import { ClusterUsedInDryRun } from '../dry-run.ts'
import { needingPerson } from '../needs-person.ts'
import { Schedule } from '../schedule.ts'
import { testPlanOf } from '../test-plan/in-run.ts'
import { Timing } from '../timing.ts'
import { safeToShare } from './safe-to-share.ts'
import { stepsOf, type PreviewStep } from './steps.ts'
import { withStatedLimits } from '../../../harness/scenario/stated-limits.ts'
import { footprintOf } from './footprint.ts'
import { untestedIn, type UntestedPart } from '../../../harness/target/untested.ts'
import { exemptionsOf, type Exemption } from '../../../harness/scenario/exemption.ts'

export interface PreviewOptions {
  without?: string[]
  expectedFailures?: ExpectedFailure[] | undefined
  pause?: boolean | undefined
}

export interface Preview {
  target: { name: string; description: string; nodes: string[]; workload: string; commands: PlannedCommand[] }
  /** on Kubernetes: what Haywire adds and may touch */
  footprint?: string[]
  /** the services that are neither nodes nor endpoints */
  untested?: UntestedPart[]
  testPlan?: Pick<TestPlanEvent, 'title' | 'cases'>
  scenarios: ScenarioPreview[]
  times: Times
}

export interface ScenarioPreview {
  id: string
  title: string
  warning?: string
  /** why the target cannot run it */
  skipped?: string
  needsPerson: boolean
  steps: PreviewStep[]
  limits: string[]
  checks: string[]
  notChecked: { checks: string[]; why: string }[]
  exemptions: Exemption[]
  expectedFailures?: ExpectedFailure[] | undefined
  times: Times
}

type Times = Record<'fixedMs' | 'expectedMs' | 'timeoutMs', number>

/** Throws ExitError 2 if a scenario hides its commands from the dry run. */
export async function previewOf(target: Target, entries: CatalogueEntry[], options: PreviewOptions): Promise<Preview> {
  const schedule = new Schedule(target)
  const scenarios: ScenarioPreview[] = []
  try {
    for (const entry of entries) scenarios.push(await scenarioPreview(target, entry, schedule, options))
  } catch (cause) {
    throw cause instanceof ClusterUsedInDryRun ? new ExitError(exitCodes.usage, cause.message, { cause }) : cause
  }
  const total = (time: keyof Times): number => scenarios.reduce((sum, { times }) => sum + times[time], 0)
  const planned = testPlanOf(entries)?.event
  return safeToShare(target, {
    target: targetPreview(target),
    ...(target.kubernetes && { footprint: footprintOf(target) }),
    ...(target.untested && { untested: untestedIn(target) }),
    ...(planned && { testPlan: { title: planned.title, cases: planned.cases } }),
    scenarios,
    times: { fixedMs: total('fixedMs'), expectedMs: total('expectedMs'), timeoutMs: total('timeoutMs') },
  })
}

function targetPreview(target: Target): Preview['target'] {
  const { name, twin, nodes, versionCommand } = target
  const system = systemOf(target)
  const kind = target.simulator ? 'a simulator' : twin ? 'a test cluster in containers' : 'a real cluster'
  const afterBoot = [...Map.groupBy(nodes, node => afterBootOf(target, node.name))].flatMap(([source, booted]) => {
    const when = `after each boot of ${booted.map(node => node.name).join(', ')}`
    return source === undefined ? [] : { when, key: 'afterBoot', command: saySource(source) }
  })
  const version = versionCommand && {
    when: 'for the report',
    key: 'versionCommand',
    command: saySource(versionCommand),
  }
  return {
    name,
    description: `${kind} (${system.described(target)})`,
    nodes: nodes.map(node => `${node.name} (${node.role ? `${node.role}, ` : ''}${placeOf(node)})`),
    workload: workloadOf(target),
    commands: [...(system.plannedCommands?.(target) ?? []), ...afterBoot, ...(version ? [version] : [])],
  }
}

function placeOf(node: TargetNode): string {
  if (node.pod) return `container ${node.pod.container}, on ${node.pod.worker}`
  return node.container ? 'a container' : addressOf(node)
}

function workloadOf(target: Target): string {
  const { workload } = target
  if (!workload) return 'none'
  const things = count(workload.perSecond, systemOf(target).allWrites[0]?.thing ?? 'record')
  const afterwards = workload.cleanUp === 'remove' ? 'removes them after each scenario' : 'does not remove them'
  return `Haywire creates ${things} per second with the prefix ${workload.prefix}, and ${afterwards}`
}

async function scenarioPreview(
  target: Target,
  scenario: CatalogueEntry,
  schedule: Schedule,
  { without = [], pause, expectedFailures }: PreviewOptions,
): Promise<ScenarioPreview> {
  const { refused, events, ...times } = await schedule.of(scenario)
  const named = {
    id: displayId('scenario', scenario.id),
    title: scenario.title,
    ...(scenario.destroys && { warning: damageBy(scenario) }),
  }
  const nothing = { needsPerson: false, steps: [], limits: [], checks: [], notChecked: [], exemptions: [] }
  if (refused) return { ...named, skipped: refused, ...nothing, times: { ...times, timeoutMs: 0 } }
  const timing = new Timing(
    target,
    scenario,
    events.filter(event => event.does !== 'watch'),
  )
  const needsPerson = (await needingPerson(target, [scenario])).length > 0
  const exemptions = exemptionsOf(scenario, { hasFault: events.some(({ does }) => does === 'fault') })
  const paced = pause || needsPerson ? attendedLength : undefined
  return {
    ...named,
    needsPerson,
    steps: stepsOf(events, target, (fault, options) => timing.deadlineOf(fault, options, paced)),
    limits: limitsOf(withStatedLimits(target, scenario), scenario),
    ...checksOf(target, { ...scenario, exemptions }, without),
    expectedFailures: expectedFailures
      ?.filter(entry => entry.scenario === scenario.id)
      .map(entry => ({ ...entry, scenario: named.id, check: displayId('check', entry.check) })),
    times: { ...times, timeoutMs: timing.timeoutMs },
  }
}

function damageBy({ destroys, needs }: CatalogueEntry): string {
  if (needs.includes('wipe'))
    return "This scenario deletes a standby's data. If the node cannot copy it from the others, you have to restore it."
  if (destroys === 'for a while')
    return 'This scenario removes the cluster and deploys it again. If it fails in between, no cluster is left.'
  const damage = needs.includes('upgrade') ? 'The nodes keep their new version' : 'This scenario destroys the cluster'
  return `${damage}. That cannot be undone.`
}

/** The limits of outages and of the recovery, and the others that the user or a preset has set. */
function limitsOf(target: Target, scenario: CatalogueEntry): string[] {
  const { bounds: limits, boundSources: sources } = limitsFor(scenario, target)
  const always = ['outageMs', ...otherOutages, 'convergenceMs']
  return Object.entries(limits)
    .filter(([id]) => (always.includes(id) || id in target.bounds) && !sources[id]?.startsWith(nobodyStates))
    .map(
      ([id, limit]) =>
        `${limitName(id)} ${formatAmount(limit, limitUnit(id))}${sources[id] === setByPreset ? ' from the preset' : ''}`,
    )
}

function checksOf(
  target: Target,
  scenario: CatalogueEntry,
  without: string[],
): Pick<ScenarioPreview, 'checks' | 'notChecked' | 'exemptions'> {
  const unchecked = new Map([...unseenOn(target, scenario), ...unprovableOn(target, scenario)])
  const { checked = [], disabled = [] } = Object.groupBy(checksOn(target, scenario), check =>
    without.includes(check) ? 'disabled' : 'checked',
  )
  for (const check of disabled) unchecked.set(check, 'of --without')
  const byReason = Map.groupBy(unchecked.keys(), check => unchecked.get(check) ?? '')
  return {
    checks: displayIds(
      'check',
      checked.filter(check => !unchecked.has(check)),
    ),
    notChecked: Array.from(byReason, ([why, checks]) => ({ checks: displayIds('check', checks), why })),
    exemptions: exemptionsOn(target, scenario)
      .filter(({ check }) => !without.includes(check))
      .map(one => ({ ...one, check: displayId('check', one.check) })),
  }
}
