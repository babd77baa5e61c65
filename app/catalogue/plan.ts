// `haywire run --plan`: every step, fault, node and undo, in the order in which a run would take them.
import { milliseconds, type Duration } from '../../harness/time/duration.ts'
import { afterBootOf } from '../../harness/leases/after-boot.ts'
import { limitName, limitUnit } from '../../harness/target/limit-names.ts'
import { limitsFor, nobodyStates } from '../../harness/scenario/scenario.ts'
import { formatAmount } from '../../harness/units.ts'
import { systemOf } from '../../harness/systems/index.ts'
import { addressOf, type Target } from '../../harness/target/target.ts'
import { count } from '../../reports/say.ts'
import { sayMinutes } from '../../reports/terminal/progress.ts'
import { checksOn, unseenOn } from './capabilities.ts'
import type { CatalogueEntry } from './catalogue.ts'
import { recoveryWatchTitle } from './recovery-watch.ts'
import { Schedule, type PlannedEvent, type ScheduleOptions } from './schedule.ts'
import { displayId } from '../../harness/history/stored-ids.ts'
import { saySource } from '../../harness/source.ts'

type Say = (line: string) => void

export async function printPlan(
  target: Target,
  scenarios: CatalogueEntry[],
  say: Say,
  options?: ScheduleOptions & { without?: string[] },
): Promise<void> {
  printTarget(target, say)
  const schedule = new Schedule(target, options)
  const total = { fixedMs: 0, expectedMs: 0 }
  for (const scenario of scenarios) {
    say(`\n${displayId('scenario', scenario.id)}: ${scenario.title}`)
    if (scenario.destroys) say(`warning: ${damageBy(scenario)}`)
    const { refused, events, fixedMs, expectedMs } = await schedule.add(scenario)
    total.fixedMs += fixedMs
    total.expectedMs += expectedMs
    if (refused) {
      say(`skipped: ${refused}`)
      continue
    }
    for (const line of events.flatMap(lineOf)) say(line)
    printLimits(target, scenario, say)
    printChecks(target, scenario, options?.without ?? [], say)
  }
  say('\nLEASE stands for the id that a fault gets when it is injected.')
  say(
    `\nexpected total time: about ${sayMinutes(total.expectedMs)}, of which ${sayMinutes(total.fixedMs)} are fixed ` +
      'waits. The rest depends on how fast the cluster recovers.',
  )
  say('\nThis is only a plan. Nothing was changed.')
}

/** In the largest unit that keeps it exact: `70000ms` is `70s`, and `600s` is `10min`. */
export function readable(duration: Duration): Duration {
  const ms = milliseconds(duration)
  if (ms >= 120_000 && ms % 60_000 === 0) return `${ms / 60_000}min`
  return ms < 1000 ? `${ms}ms` : `${ms / 1000}s`
}

function printTarget(target: Target, say: Say): void {
  const { name, twin, nodes, workload } = target
  const { described, allWrites } = systemOf(target)
  const kind = target.simulator ? 'a simulator' : twin ? 'a test cluster in containers' : 'a real cluster'
  say(`target: ${name}, ${kind} (${described(target)})`)
  say(`nodes: ${nodes.map(node => `${node.name} (${node.container ? 'a container' : addressOf(node)})`).join(', ')}`)
  for (const [command, booted] of Map.groupBy(nodes, node => afterBootOf(target, node.name)))
    if (command !== undefined)
      say(
        `after each boot of ${booted.map(node => node.name).join(', ')}, Haywire runs there: ${saySource(command).trim()}`,
      )
  for (const line of systemOf(target).plannedChanges?.(target) ?? []) say(line)
  if (!workload) return say('workload: none')
  const things = count(workload.perSecond, allWrites[0]?.thing ?? 'record')
  const afterwards = workload.cleanUp === 'remove' ? 'removes them after each scenario' : 'does not remove them'
  say(`workload: Haywire creates ${things} per second with the prefix ${workload.prefix}, and ${afterwards}`)
}

function damageBy({ destroys, needs }: CatalogueEntry): string {
  if (needs.includes('wipe'))
    return "This scenario deletes a standby's data. If the node cannot copy it from the others, you have to restore it."
  if (destroys === 'for a while')
    return 'This scenario removes the cluster and deploys it again. If it fails in between, no cluster is left.'
  const damage = needs.includes('upgrade') ? 'The nodes keep their new version' : 'This scenario destroys the cluster'
  return `${damage}. That cannot be undone.`
}

/** The limits that the target file sets, and whether the outage has one. */
function printLimits(target: Target, scenario: CatalogueEntry, say: Say): void {
  const { bounds: limits, boundSources: sources } = limitsFor(scenario, target)
  const shown = Object.entries(limits)
    .filter(([id]) => id === 'outageMs' || id in target.bounds)
    .map(([id, limit]) =>
      sources[id]?.startsWith(nobodyStates)
        ? `${limitName(id)} is measured without a limit`
        : `${limitName(id)} ${formatAmount(limit, limitUnit(id))}`,
    )
  if (shown.length > 0) say(`limits: ${shown.join(', ')} (a step may wait longer; the checks apply these limits)`)
}

function printChecks(target: Target, scenario: CatalogueEntry, without: string[], say: Say): void {
  const unchecked = unseenOn(target, scenario)
  const { checked = [], disabled = [] } = Object.groupBy(checksOn(target, scenario), check =>
    without.includes(check) ? 'disabled' : 'checked',
  )
  for (const check of disabled) unchecked.set(check, 'of --without')
  say(`checks: ${checked.map(check => displayId('check', check)).join(', ') || 'none'}`)
  for (const [why, checks] of Map.groupBy(unchecked, ([, why]) => why))
    say(`not checked: ${checks.map(([check]) => displayId('check', check)).join(', ')}, because ${why}`)
}

function lineOf(event: PlannedEvent): string[] {
  switch (event.does) {
    case 'stage':
      return [`stage: ${event.stage}`]
    case 'step':
      return [`  do      ${event.title}`]
    case 'command':
      return [`          by:   ${event.command}`]
    case 'measure':
      return [`  measure ${event.probe} of ${event.node}`]
    case 'expect': {
      const { title, expected, within, for: length, rows = [] } = event
      const limit = within ? ` within ${readable(within)}` : length ? ` for ${readable(length)}` : ''
      return [`  expect  ${title}${limit}${rows.length > 0 ? ` [${rows.join(', ')}]` : ''}: ${expected}`]
    }
    case 'fault':
      return [
        `  fault   on ${event.fault.node}: ${event.fault.title}`,
        ...(event.by === undefined ? [] : [`          by:   ${event.by}`]),
        `          undo: ${event.undo}`,
      ]
    case 'heal':
      return [`  heal    on ${event.fault.node}: ${event.fault.title}`]
    case 'hold':
      return [`  hold    for ${readable(event.length)}${event.until ? ', or until the failover is complete' : ''}`]
    case 'watch':
      return event.repeated
        ? ['  do      confirm the recovery; watch in full only if the node has not returned in this way before']
        : [`  do      ${recoveryWatchTitle}, until it has been healthy for ${readable(`${event.ms}ms`)}`]
  }
}
