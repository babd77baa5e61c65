// In repeated failovers, neither the outage nor the use of disk, memory and processes grows.
import type { Check, ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { Tolerance } from '../../tolerance.ts'
import { outages, type EndpointAnalysis } from '../analysis/availability.ts'
import { isRecord, nodesOf, readingsOf } from '../analysis/evidence.ts'
import { faultsOf } from '../analysis/faults.ts'
import { conclude, finding, tooLate, violation, type Finding } from '../analysis/findings.ts'
import { limitOf } from '../analysis/format.ts'
import { storedId } from '../../history/stored-ids.ts'

/** With fewer rounds, a trend cannot be told from the nodes' alternating roles. */
const fewestRounds = 6
/** An outage counts as longer only if it exceeds the first ones by both. */
const longer = { factor: 1.5, byMs: 2000 }
/** The allowed growth over any of the first rounds, for logs, caches and sessions. */
const more = { memoryFactor: 1.3, memoryMb: 100, processes: 5, diskMb: 64 }

const failoverVariation: Tolerance = {
  name: 'failover-time-variation',
  allows:
    `last failovers that take up to ${longer.factor} times as long as the first ones, ` +
    `or ${sayMs(longer.byMs)} longer`,
  reason: "How soon a loss is noticed depends on when it falls between two of the cluster's heartbeats.",
}
const resourceVariation: Tolerance = {
  name: 'resource-variation',
  allows:
    `after the last failovers, ${more.processes} more processes, ` +
    `${more.memoryFactor} times the memory or ${more.memoryMb} MiB more, ` +
    `${more.diskMb} MiB more on a disk or half of \`limits.diskGrowth\`, ` +
    'and fewer than one new temporary file for each failover',
  reason: 'Logs, caches and sessions grow while clients work.',
}

/**
 * For a scenario that uses `repeatFailure()`. It compares each of the last third of the rounds with each of the first
 * third, so that a single slow round is not a trend.
 */
export function noFailoverDegradation({ doors: endpoints }: { doors: EndpointAnalysis }): Check {
  return {
    name: storedId('check', 'no-failover-degradation'),
    title: 'Repeated failovers do not degrade',
    topic: 'repeated failovers',
    statement:
      'In repeated failovers, the last ones take no longer than the first, and disk use, ' +
      'memory and processes do not grow.',
    bounds: ['diskGrowthMb'],
    tolerances: [failoverVariation, resourceVariation],
    needs: ['root-shell'],
    applies: view => usageOf(view).length > 0,
    judge(view) {
      const slower = slowing(view, endpoints)
      const nodes = usageOf(view)
      const growthMb = limitOf(view, 'diskGrowthMb')?.limit ?? 0
      const rounds = Math.max(0, ...nodes.map(({ samples }) => samples.length))
      const grown = nodes.flatMap(node => growing(node, growthMb))
      return conclude({
        broken: [...slower, ...grown].flatMap(({ tooMuch }) => tooMuch ?? []),
        tolerated: [
          slower.some(({ tooMuch }) => !tooMuch) && failoverVariation,
          grown.some(({ tooMuch }) => !tooMuch) && resourceVariation,
        ],
        missing: [
          ...nodes.flatMap(({ odd }) => odd),
          ...(rounds < fewestRounds
            ? [finding(`there were ${rounds} rounds; ${fewestRounds} are needed to see a trend`)]
            : []),
        ],
        seen: () => finding(`nothing degraded in ${rounds} rounds on ${nodes.length} nodes`),
      })
    },
  }
}

interface ResourceUsage {
  t: number
  memoryMb: number
  processes: number
  usedMb: Record<string, number>
  /** absent in older histories */
  temporaryFiles: number | undefined
}

/** Something that is larger after each of the last rounds than after any of the first. */
interface Increase {
  /** absent if it is within the tolerance */
  tooMuch: Finding | undefined
}

function usageOf(view: ScenarioView): { node: string; samples: ResourceUsage[]; odd: Finding[] }[] {
  return nodesOf(view).flatMap(node => {
    const { readings, odd: invalid } = readingsOf(view, { probe: 'wear', node }, readUsage)
    const samples = readings.flatMap(({ t, value }) => (value ? [{ t, ...value }] : []))
    return samples.length + invalid.length > 0 ? [{ node, samples, odd: invalid }] : []
  })
}

function readUsage(value: unknown): Omit<ResourceUsage, 't'> | undefined {
  if (!isRecord(value) || !isRecord(value.usedMb)) return undefined
  const { memoryMb, processes, usedMb } = value
  const temporaryFiles = typeof value.temporaryFiles === 'number' ? value.temporaryFiles : undefined
  return typeof memoryMb === 'number' && typeof processes === 'number'
    ? { memoryMb, processes, temporaryFiles, usedMb: usedMb as Record<string, number> }
    : undefined
}

/** The first third and the last third; undefined if there are too few to compare. */
function ends<T>(rounds: T[]): { first: T[]; last: T[] } | undefined {
  const third = Math.floor(rounds.length / 3)
  return rounds.length < fewestRounds ? undefined : { first: rounds.slice(0, third), last: rounds.slice(-third) }
}

function slowing(view: ScenarioView, endpoints: EndpointAnalysis): Increase[] {
  const kinds = Map.groupBy(faultsOf(view), ({ fault }) => fault)
  const measured = outages(view, endpoints).filter(({ fault }) => (kinds.get(fault)?.length ?? 0) >= fewestRounds)
  const compared = ends(measured)
  if (!compared) return []
  const [before, now] = [
    Math.max(...compared.first.map(({ ms, errorMs }) => ms + errorMs)),
    Math.min(...compared.last.map(({ ms, errorMs }) => ms - errorMs)),
  ]
  if (now <= before) return []
  const byMs = now - Math.max(before * longer.factor, before + longer.byMs)
  const starts = compared.last.map(({ from }) => from)
  const slow = violation(
    'the last failovers to take no longer than the first',
    `the first took at most ${sayMs(before)}, the last at least ${sayMs(now)} each`,
    ...starts,
  )
  const measuredTime = { from: Math.min(...starts), to: Math.max(...compared.last.map(({ to }) => to)) }
  return [{ tooMuch: byMs > 0 ? tooLate({ byMs, ...measuredTime }, slow) : undefined }]
}

/** `growthMb`: what the whole scenario may write to a disk. */
function growing({ node, samples }: { node: string; samples: ResourceUsage[] }, growthMb: number): Increase[] {
  const compared = ends(samples)
  if (!compared) return []
  const grown = (
    what: string,
    amount: (sample: ResourceUsage) => number,
    allowed: (before: number) => number,
  ): Increase[] => {
    const before = Math.max(...compared.first.map(amount))
    const now = Math.min(...compared.last.map(amount))
    if (now <= before) return []
    const observed = `${what} on ${node}: at most ${before} after the first, at least ${now} after the last`
    const found = violation('no growth over repeated failovers', observed, ...compared.last.map(({ t }) => t))
    return [{ tooMuch: now > allowed(before) ? found : undefined }]
  }
  const disks = [...new Set(samples.flatMap(({ usedMb }) => Object.keys(usedMb)))]
  // From the last of the first rounds to the first of the last ones.
  const failovers = samples.length - 2 * compared.first.length + 1
  return [
    ...grown(
      'temporary files and core dumps',
      ({ temporaryFiles = 0 }) => temporaryFiles,
      before => before + failovers - 1,
    ),
    ...grown(
      'processes',
      ({ processes }) => processes,
      before => before + more.processes,
    ),
    ...grown(
      'MiB of memory',
      ({ memoryMb }) => memoryMb,
      before => Math.max(before * more.memoryFactor, before + more.memoryMb),
    ),
    ...disks.flatMap(disk =>
      grown(
        `MiB on the disk at ${disk}`,
        ({ usedMb }) => usedMb[disk] ?? 0,
        before => before + Math.max(more.diskMb, growthMb / 2),
      ),
    ),
  ]
}
