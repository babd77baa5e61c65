// Finds which node was primary when, from `holds` in each node's flight record. If no flight recorder runs, a slower
// probe polls the nodes or their endpoints from outside.
import type { ScenarioView } from '../../check.ts'
import type { Tolerance } from '../../tolerance.ts'
import { isRecord, lacks, nodesOf, memoized, readingsOf, targetNodes, type ProbeReading } from './evidence.ts'
import { ended, faultsOf } from './faults.ts'
import { finding, type Finding } from './findings.ts'
import { heldBy, recordsOf, type RoleSamples } from './roles.ts'
import { sampleCoverageOf, notRunning, outOfReach, type TimeWindow } from './watch.ts'

export interface RoleHistory {
  held: RoleSamples
  /** a longer gap between a node's samples ends a span; default: `recordGapMs` */
  limitMs?: number
  missing: Finding[]
  /** the tolerances that were applied to gaps in the samples */
  tolerated?: Tolerance[]
}

/** Whether a probe's value says that the node is primary; null if it cannot tell, undefined if the value is invalid. */
type Says = (value: Record<string, unknown>, node: string) => unknown

export interface PrimaryProbe {
  probe: string
  /** the longest allowed gap between a node's answers */
  gapMs: number
  says: Says
  /** a failed sample means "not primary", because a node that does not answer this probe serves no client */
  silenceSaysNo?: true
}

/** Uses the flight records, or the probe `asked` if no flight recorder runs. */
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

/** Uses a probe, whose answers may be late, or missing from a broken node. */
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

/** Reads `holds`, or uses `earlier` for records of older versions, which lack that field. */
export function holdsOr(earlier: Says): Says {
  return (value, node) => ('holds' in value ? value.holds : earlier(value, node))
}

/** How long after the heal a service may need to answer the node's command again. */
const restartMs = 10_000

/**
 * A broken service may keep a node from reporting until it restarts. A node that never reports again is not tolerated.
 */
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
