// Finds the routes and firewall rules that moved to another node, as those of a virtual IP do in a failover.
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
  return line => (lost.get(portable(line))?.length ?? -1) === gained.get(portable(line))?.length
}

/** The lines that `other` lacks, or has fewer times. */
export function surplus(lines: string[], other: string[]): string[] {
  const unmatched = Map.groupBy(other, line => line)
  return lines.filter(line => unmatched.get(line)?.pop() === undefined)
}

export function linesOf(state: RecordedNodeState | undefined, field: MovableField | 'addresses'): string[] {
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
