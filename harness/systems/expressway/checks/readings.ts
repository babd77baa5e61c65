// What consoles and pages of the peers said, as the checks rely on it.
import type { ScenarioView } from '../../../check.ts'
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
import { viewOf, type View } from '../../../checks/views-agree.ts'
import { troubleIn } from '../peers.ts'
import type { ConsoleSample, WatchedSample } from '../probes/console.ts'
import type { WatchedPage } from '../probes/page.ts'

/** How long a surface may be silent and still mean what it said before, in ms: some periods of the slower probe. */
export const gapMs = 20_000

/** Consoles say how much of the settings has come, pages what the cluster's configuration is. */
type Seen = ConsoleSample & Partial<WatchedSample & WatchedPage>

export interface PeerSurface extends Readings<Seen> {
  node: string
  /** as verdicts call it: `the console of expc01` */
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

/** Of a cluster whose pages could not be read when it was healthy, they tell nothing later either. */
export function pagesAreRead(view: ScenarioView): boolean {
  return !['clustering-page', 'alarms-by-page'].some(reading => lacks(view, reading))
}

/**
 * What a look says of the peers that this one has lost: their names, or how many they are where one of the surfaces has
 * another name or address for them. A peer need not list itself.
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
    if (names.length === 0) return 'nobody'
    return isNamed ? names.join(' and ') : `${names.length} of the others`
  }
}

/**
 * Whether the databases of two peers are parted during that look, while their gatekeepers may still hear each other. A
 * console goes by the gatekeepers, a page by the databases.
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

/** Half a link; or the databases' port is closed, and the gatekeepers' is not. */
function sparesGatekeepers({ drops }: FaultTimeline): boolean {
  if (!drops) return false
  const { direction, ports } = drops
  return ports ? ports.includes('tcp 4372') && !ports.includes('udp 1719') : direction !== 'both'
}

/** What a surface says of the peers that its own has lost; a console says nothing while one is half apart. */
export function lossesShownBy(view: ScenarioView, surface: PeerSurface, says: (sample: ConsoleSample) => string): View {
  const shown = viewOf(surface.name, surface.readings, gapMs, says)
  if (!consolesOf(view).includes(surface)) return shown
  const samples = shown.looks.map(sample =>
    isHalfApart(view, nodesOf(view), sample) ? { ...sample, says: null } : sample,
  )
  return { ...shown, looks: samples }
}

/** By its name, its name with a domain, or one of its addresses. */
export function nodeCalled(view: ScenarioView, address: string): string | undefined {
  return targetNodes(view).find(
    ({ name, addresses }) =>
      address === name || address.startsWith(`${name}.`) || Object.values(addresses).includes(address),
  )?.name
}

/** Why the cluster is not whole by what this peer says; undefined where it is. */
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
    (value.has === undefined || (isRecord(value.has) && Object.values(value.has).every(Number.isInteger)))
    ? (value as unknown as Seen)
    : undefined
}
