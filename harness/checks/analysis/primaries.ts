// Who held the service, by one field that each node's flight record has: `holds`, null where the node could not tell. Where
// no recorder runs, a slower probe that asks the nodes or their doors from outside says the same.
import type { ScenarioView } from '../../check.ts'
import type { Tolerance } from '../../tolerance.ts'
import { isRecord, lacks, nodesOf, memoized, readingsOf, targetNodes, type ProbeReading } from './evidence.ts'
import { ended, faultsOf } from './faults.ts'
import { finding, type Finding } from './findings.ts'
import { heldBy, recordsOf, type RoleSamples } from './roles.ts'
import { sampleCoverageOf, notRunning, outOfReach, type TimeWindow } from './watch.ts'

export interface RoleHistory {
  held: RoleSamples
  /** looks of a node that lie further apart are not one stretch, in ms (default: what a flight recorder may leave out) */
  limitMs?: number
  missing: Finding[]
  /** what kept more from being missing */
  tolerated?: Tolerance[]
}

/** Whether a node holds the service, by one value of a probe; null where it cannot tell, undefined for any other value. */
type Says = (value: Record<string, unknown>, node: string) => unknown

export interface PrimaryProbe {
  probe: string
  /** answers of a node that lie further apart leave a gap, in ms */
  gapMs: number
  says: Says
  /** a look in vain says no: whoever does not answer there serves nobody */
  silenceSaysNo?: true
}

/** By flight records; by `asked` where no recorder runs. */
export function primariesBy({
  recorded,
  asked,
}: {
  recorded: Says
  asked: PrimaryProbe
}): (view: ScenarioView) => RoleHistory {
  return memoized(view => {
    if (lacks(view, 'recorder')) return primariesByProbe(view, asked)
    const { records, ...coverage } = recordsOf(view, value => said(value, '', recorded))
    return { held: heldBy(records, value => value), ...coverage }
  })
}

/** By answers that may be late, and that a broken node may not give. */
export function primariesByProbe(view: ScenarioView, { probe, gapMs, says, silenceSaysNo }: PrimaryProbe): RoleHistory {
  const held: RoleSamples = new Map()
  const missing: Finding[] = []
  const tolerated: Tolerance[] = []
  for (const node of nodesOf(view)) {
    const { readings, odd } = readingsOf(view, { probe, node }, value => said(value, node, says))
    const samples = readings.map(({ value = silenceSaysNo ? false : null, ...sample }): ProbeReading<boolean> => ({
      ...sample,
      ...(value === null ? {} : { value }),
    }))
    const told = samples.filter(({ value }) => value !== undefined)
    held.set(node, samples)
    const coverage = sampleCoverageOf(view, `sample of the role of ${node}`, told, {
      limitMs: gapMs,
      excused: [...(probe === 'flight' ? notRunning : outOfReach)(view, node, told), ...hurt(view, node, told)],
    })
    missing.push(...odd, ...coverage.missing)
    tolerated.push(...coverage.tolerated)
  }
  if (held.size < 2 && targetNodes(view).length !== 1)
    missing.push(finding('samples of at least two nodes are needed, but the history does not name the nodes'))
  return { held, limitMs: gapMs, missing, tolerated }
}

/** `earlier`: what tells the same in records of earlier versions, which have no `holds`. */
export function holdsOr(earlier: Says): Says {
  return (value, node) => ('holds' in value ? value.holds : earlier(value, node))
}

/** How long after the heal a service may need until it answers the node's command again, in ms. */
const restartMs = 10_000

/** A broken service may keep a node from reporting until it restarts. A node that stays silent has no excuse. */
function hurt(view: ScenarioView, node: string, told: ProbeReading<boolean>[]): TimeWindow[] {
  return faultsOf(view)
    .filter(fault => fault.node === node && ['hurt', 'stopped', 'upgraded'].includes(fault.effect))
    .flatMap(fault => {
      const healed = ended(fault)
      const again = healed === Infinity ? healed : told.find(({ t }) => t >= healed)?.t
      const back = Math.max(healed, fault.phases['proven-healed'] ?? healed) + restartMs
      return again === undefined ? [] : [{ from: fault.began, to: Math.min(again, back) }]
    })
}

function said(value: unknown, node: string, says: Says): boolean | null | undefined {
  const answer = isRecord(value) ? says(value, node) : undefined
  return typeof answer === 'boolean' || answer === null ? answer : undefined
}
