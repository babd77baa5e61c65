// Reads what each peer's console and web UI showed from the history, for the checks.
import type { Check, ScenarioView } from '../../../check.ts'
import {
  isRecord,
  lacks,
  nodesOf,
  memoized,
  readingsOf,
  targetNodes,
  type ProbeReading,
  type Readings,
} from '../../../checks/analysis/evidence.ts'
import { ended, faultsOf, type FaultTimeline } from '../../../checks/analysis/faults.ts'
import { viewOf, type View } from '../../../checks/status/consistent-status.ts'
import { troubleIn } from '../peers.ts'
import type { ConsoleSample, SamplePart, WatchedSample } from '../probes/console.ts'
import type { WatchedPage } from '../probes/page.ts'
import { finding, type Finding } from '../../../checks/analysis/findings.ts'

/** How long a sample stays valid if no newer one arrives, in ms: a few periods of the slower probe. */
export const gapMs = 20_000

/** Console samples add the replicated settings, and page samples add the cluster configuration. */
type Seen = ConsoleSample & Partial<WatchedSample & WatchedPage>

export interface PeerSurface extends Readings<Seen> {
  node: string
  /** its name in verdicts: `the console of expc01` */
  name: string
}

const surfacesBy = (probe: 'console' | 'page') =>
  memoized((view: ScenarioView): PeerSurface[] =>
    nodesOf(view).map(node => ({
      node,
      name: `the ${probe} of ${node}`,
      ...readingsOf(view, { probe, node }, readSample),
    })),
  )

export const consolesOf = surfacesBy('console')
export const pagesOf = surfacesBy('page')
export const surfacesOf = (view: ScenarioView): PeerSurface[] => [...consolesOf(view), ...pagesOf(view)]

/** The facts that each part of a sample is read from. */
export const factsBehind = {
  console: { alarms: ['alarms-by-console.ids'], peers: ['peers-by-console.addresses', 'peers-by-console.states'] },
  page: { alarms: ['alarms-by-page.ids'], peers: ['clustering-page.addresses', 'clustering-page.states'] },
}

/** The check is not checked if one of these facts is not. */
export function needingFacts(facts: string[], check: Check): Check {
  return {
    ...check,
    unwatched: view => facts.flatMap(fact => view.begin?.unwatched?.[fact] ?? [])[0] ?? check.unwatched?.(view),
  }
}

export function hasRead({ unread = [] }: ConsoleSample, part: SamplePart): boolean {
  return !unread.includes(part)
}

/** Missing evidence, if this part was unreadable in more than a single sample. */
export function unreadOn({ name, readings }: Pick<PeerSurface, 'name' | 'readings'>, part: SamplePart): Finding[] {
  const unread = readings.filter(({ value }) => value && !hasRead(value, part))
  return unreadIn(unread, `the ${part} on ${name} were`)
}

/** Missing evidence, unless it is a single sample. `subject` ends with its verb. */
export function unreadIn(samples: { t: number }[], subject: string): Finding[] {
  const [first, second] = samples
  return first && second ? [finding(`${subject} unreadable in ${samples.length} samples`, first.t)] : []
}

/** If the web UI could not be read while the cluster was healthy, later samples of it prove nothing. */
export function pagesAreRead(view: ScenarioView): boolean {
  return !['clustering-page', 'alarms-by-page'].some(reading => lacks(view, reading))
}

/**
 * Describes the peers that a sample shows as lost: by name, or by count if the console or web UI uses an address that
 * matches no node. A peer need not list itself.
 */
export function lostBy(view: ScenarioView, own: string, surfaces: PeerSurface[]): (sample: ConsoleSample) => string {
  const lost = ({ peers }: ConsoleSample): string[] =>
    Object.keys(peers).flatMap(address => {
      const node = nodeCalled(view, address)
      return peers[address] || node === own ? [] : [node ?? '?']
    })
  const isNamed = surfaces.every(({ readings }) => readings.every(({ value }) => !value || !lost(value).includes('?')))
  return sample => {
    const names = lost(sample).sort()
    if (names.length === 0) return 'none'
    return isNamed ? names.join(' and ') : `${names.length} of the others`
  }
}

/**
 * Whether the databases of two peers are partitioned during this sample while their gatekeepers may still be connected.
 * The console shows the gatekeepers, and the web UI shows the databases.
 */
export function isHalfApart(
  view: ScenarioView,
  pair: string[],
  { t, end }: Pick<ProbeReading<unknown>, 't' | 'end'>,
): boolean {
  return faultsOf(view).some(
    fault => pair.includes(fault.node) && fault.began <= end && t <= ended(fault) && sparesGatekeepers(fault),
  )
}

/** True for a one-way partition, or if the database port is blocked and the gatekeeper port is not. */
function sparesGatekeepers({ drops }: FaultTimeline): boolean {
  if (!drops) return false
  const { direction, ports } = drops
  return ports ? ports.includes('tcp 4372') && !ports.includes('udp 1719') : direction !== 'both'
}

/** The lost peers that a console or web UI shows. A console is ignored while only the databases are partitioned. */
export function lossesShownBy(view: ScenarioView, surface: PeerSurface, says: (sample: ConsoleSample) => string): View {
  const shown = viewOf(surface.name, surface.readings, gapMs, sample =>
    hasRead(sample, 'peers') ? says(sample) : null,
  )
  if (!consolesOf(view).includes(surface)) return shown
  const samples = shown.looks.map(sample =>
    isHalfApart(view, nodesOf(view), sample) ? { ...sample, says: null } : sample,
  )
  return { ...shown, looks: samples }
}

/** The node that has this name, FQDN or address. */
export function nodeCalled(view: ScenarioView, address: string): string | undefined {
  return targetNodes(view).find(
    ({ name, addresses }) =>
      address === name || address.startsWith(`${name}.`) || Object.values(addresses).includes(address),
  )?.name
}

/** Why this peer considers the cluster unhealthy; undefined if it is healthy. */
export function complaintOf(node: string, sample: ConsoleSample | undefined): string | undefined {
  if (sample === undefined) return `${node} did not answer`
  const trouble = troubleIn(sample)
  return trouble === undefined ? undefined : `${node}: ${trouble}`
}

function readSample(value: unknown): Seen | undefined {
  return isRecord(value) &&
    Array.isArray(value.alarms) &&
    value.alarms.every(alarm => typeof alarm === 'string') &&
    isRecord(value.peers) &&
    Object.values(value.peers).every(inTouch => typeof inTouch === 'boolean') &&
    (value.unread === undefined || Array.isArray(value.unread)) &&
    (value.has === undefined || (isRecord(value.has) && Object.values(value.has).every(Number.isInteger)))
    ? (value as unknown as Seen)
    : undefined
}
