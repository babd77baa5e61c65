// Finds the routes and firewall rules that moved to another node, as those of a virtual IP do in a failover.
import { isInSubnet } from '../../text/ip-address.ts'
import { isRecord } from './evidence.ts'
import type { Audit, RecordedNodeState } from './node-state.ts'

export type MovableField = 'routes' | 'firewall'

/** Whether a line of this node is gone from as many nodes as have gained it. */
export function movedLines(audits: Audit[], field: MovableField, of: Audit): (line: string) => boolean {
  const onlyIn = (has: 'before' | 'after', lacks: 'before' | 'after'): Map<string, string[]> =>
    Map.groupBy(
      audits.flatMap(audit => {
        const portable = (at: 'before' | 'after'): string[] => linesOf(audit[at], field).map(portableOn(audit))
        return audit.before && audit.after ? surplus(portable(has), portable(lacks)) : []
      }),
      line => line,
    )
  const [lost, gained] = [onlyIn('before', 'after'), onlyIn('after', 'before')]
  const portable = portableOn(of)
  const arrivedAsItLeft = (route: string): boolean =>
    audits.some(from =>
      surplus(linesOf(from.before, field), linesOf(from.after, field)).some(
        left =>
          portableOn(from)(left) === portable(route) &&
          takesSamePath({ route: left, on: from.before }, { route, on: of.after }),
      ),
    )
  return line =>
    (lost.get(portable(line))?.length ?? -1) === gained.get(portable(line))?.length &&
    (field !== 'routes' || linesOf(of.before, field).includes(line) || arrivedAsItLeft(line))
}

/** The lines that `other` lacks, or has fewer times. */
export function surplus(lines: string[], other: string[]): string[] {
  const unmatched = Map.groupBy(other, line => line)
  return lines.filter(line => unmatched.get(line)?.pop() === undefined)
}

export function linesOf(
  state: RecordedNodeState | undefined,
  field: MovableField | 'addresses' | 'services' | 'startingServices',
): string[] {
  const lines = state?.fields[field]
  return Array.isArray(lines) ? lines.map(String) : []
}

/**
 * Removes from a line what differs between nodes: the name of the device, the node's own addresses, and the gateway and
 * metric of a route from a floating address.
 */
function portableOn({ before, after }: Audit): (line: string) => string {
  const kept = linesOf(before, 'addresses').filter(address => linesOf(after, 'addresses').includes(address))
  const own = new Set(kept.map(address => address.split('/')[0]))
  const isFloating = (line: string): boolean => line.match(/(?<= src )\S+/)?.some(source => !own.has(source)) ?? false
  return line =>
    (isFloating(line) ? line.replaceAll(/ (?:via|metric) \S+/g, '') : line)
      .replaceAll(/ (?:dev|[io]if|[io]ifname) \S+/g, '')
      .replaceAll(/(?<= src )\S+/g, address => (own.has(address) ? 'self' : address))
}

interface PlacedRoute {
  route: string
  on: RecordedNodeState | undefined
}

/**
 * If the new node is on the network that the route used, the route must use its device on that network, and the same
 * gateway. At another site both may differ. Old histories do not say which network a device is on.
 */
function takesSamePath(was: PlacedRoute, is: PlacedRoute): boolean {
  const valueOf = (key: string, { route }: PlacedRoute): string => new RegExp(` ${key} (\\S+)`).exec(route)?.[1] ?? ''
  const [earlier, later] = [devicesOf(was.on), devicesOf(is.on)]
  // A floating address is on both nodes' lists, whichever network it is on.
  const arrived = [...later.values()].flat()
  const subnets = earlier.get(valueOf('dev', was))?.filter(one => one.includes('/') && !arrived.includes(one)) ?? []
  const isOnNetwork = (address: string): boolean =>
    !linesOf(was.on, 'addresses').includes(address) &&
    subnets.some(subnet => isInSubnet(address.replace(/\/.*/, ''), subnet))
  const devices = [...later].flatMap(([device, addresses]) => (addresses.some(isOnNetwork) ? device : []))
  return devices.length === 0 || (devices.includes(valueOf('dev', is)) && valueOf('via', is) === valueOf('via', was))
}

function devicesOf(state: RecordedNodeState | undefined): Map<string, string[]> {
  const devices = state?.fields.devices
  return new Map(
    Object.entries(isRecord(devices) ? devices : {}).map(([name, own]) => [name, [own].flat().map(String)]),
  )
}
