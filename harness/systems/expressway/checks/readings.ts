// What consoles and pages of the peers said, as the checks rely on it.
import type { ScenarioView } from '../../../check.ts'
import {
  isRecord,
  lacks,
  nodesOf,
  once,
  readingsOf,
  targetNodes,
  type Readings,
} from '../../../checks/reading/evidence.ts'
import { ended, faultsOf, unheard } from '../../../checks/reading/faults.ts'
import type { Watch } from '../../../checks/reading/watch.ts'
import { troubleIn } from '../peers.ts'
import type { ConsoleLook, WatchedLook } from '../probes/console.ts'
import type { WatchedPage } from '../probes/page.ts'

/** How long a surface may be silent and still mean what it said before, in ms: some periods of the slower probe. */
export const gapMs = 20_000

/** Consoles say how much of the settings has come, pages what the cluster's configuration is. */
type Seen = ConsoleLook & Partial<WatchedLook & WatchedPage>

export interface Surface extends Readings<Seen> {
  node: string
  /** as verdicts call it: `the console of expc01` */
  name: string
}

const surfacesBy = (probe: 'console' | 'page') =>
  once((view: ScenarioView): Surface[] =>
    nodesOf(view).map(node => ({
      node,
      name: `the ${probe} of ${node}`,
      ...readingsOf(view, { probe, node }, readLook),
    })),
  )

export const consolesOf = surfacesBy('console')
export const pagesOf = surfacesBy('page')
export const surfacesOf = (view: ScenarioView): Surface[] => [...consolesOf(view), ...pagesOf(view)]

/** Of a cluster whose pages could not be read when it was healthy, they tell nothing later either. */
export function pagesAreRead(view: ScenarioView): boolean {
  return !['clustering-page', 'alarms-by-page'].some(reading => lacks(view, reading))
}

/**
 * What a look says of the peers that this one has lost: their names, or how many they are where one of the surfaces has
 * another name or address for them. A peer need not list itself.
 */
export function lostBy(view: ScenarioView, own: string, surfaces: Surface[]): (look: ConsoleLook) => string {
  const lost = ({ peers }: ConsoleLook): string[] =>
    Object.keys(peers).flatMap(address => {
      const node = nodeCalled(view, address)
      return peers[address] || node === own ? [] : [node ?? '?']
    })
  const isNamed = surfaces.every(({ readings }) => readings.every(({ value }) => !value || !lost(value).includes('?')))
  return look => {
    const names = lost(look).sort()
    if (names.length === 0) return 'nobody'
    return isNamed ? names.join(' and ') : `${names.length} of the others`
  }
}

/**
 * Whether a console has a peer in touch across a cut. It goes by the gatekeepers, which may still hear each other over half
 * a link or beside a closed port; a page goes by the databases, which do not.
 */
export function hearsAcrossACut(view: ScenarioView, own: string, { peers }: ConsoleLook, asked: Watch): boolean {
  const heard = Object.keys(peers)
    .flatMap(address => (peers[address] ? [nodeCalled(view, address)] : []))
    .filter(node => node !== own)
  return faultsOf(view)
    .filter(fault => unheard(fault) || fault.fault === 'close-ports')
    .filter(fault => fault.began <= asked.to && asked.from <= ended(fault))
    .some(({ node }) => heard.some(peer => node === own || node === (peer ?? node)))
}

/** By its name, its name with a domain, or one of its addresses. */
export function nodeCalled(view: ScenarioView, address: string): string | undefined {
  return targetNodes(view).find(
    ({ name, addresses }) =>
      address === name || address.startsWith(`${name}.`) || Object.values(addresses).includes(address),
  )?.name
}

/** Why the cluster is not whole by what this peer says; undefined where it is. */
export function complaintOf(node: string, look: ConsoleLook | undefined): string | undefined {
  if (look === undefined) return `${node} did not answer`
  const trouble = troubleIn(look)
  return trouble === undefined ? undefined : `${node}: ${trouble}`
}

function readLook(value: unknown): Seen | undefined {
  return isRecord(value) &&
    Array.isArray(value.alarms) &&
    value.alarms.every(alarm => typeof alarm === 'string') &&
    isRecord(value.peers) &&
    Object.values(value.peers).every(inTouch => typeof inTouch === 'boolean') &&
    (value.has === undefined || (isRecord(value.has) && Object.values(value.has).every(Number.isInteger)))
    ? (value as unknown as Seen)
    : undefined
}
