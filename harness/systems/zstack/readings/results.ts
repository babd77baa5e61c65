// What ZStack's readings receive, and the results that several of them share.
import { attemptToRead, Unreadable, unreadableIn } from '../../../unreadable.ts'
import type { ReadingResult, Reader } from '../../contract/reading.ts'
import type { Host } from '../access/hosts.ts'
import type { ZstackTarget } from '../target.ts'

export type Found = Reader<ZstackTarget>

export function hostsResult(hosts: Host[]): Required<Pick<ReadingResult, 'facts' | 'working'>> {
  return {
    facts: {
      hosts: lines(hosts.map(host => `${host.node} ${statesOf(host).join(' ')}`)),
      'names of hosts': hosts.map(({ node }) => node).join('\n'),
    },
    working: hosts.flatMap(host => (readable(() => host.status) === 'Connected' ? host.node : [])),
  }
}

/** Those that are readable. */
export function statesOf(host: Host): string[] {
  return [readable(() => host.state), readable(() => host.status)].filter(word => word !== undefined)
}

/** Use it beside `withReasons`, which names what is left out. */
export function readable<T>(read: () => T): T | undefined {
  const value = attemptToRead(read)
  return value instanceof Unreadable ? undefined : value
}

export function withReasons(value: object): Pick<ReadingResult, 'unreadable'> {
  const unreadable = unreadableIn(value)
  return unreadable.length > 0 ? { unreadable } : {}
}

export function lines(all: string[]): string {
  return all.toSorted().join('\n')
}
