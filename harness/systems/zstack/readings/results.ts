// What ZStack's readings receive, and the results that several of them share.
import { ifReadable, unreadableIn } from '../../../unreadable.ts'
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
    working: hosts.flatMap(host => (ifReadable(() => host.status) === 'Connected' ? host.node : [])),
  }
}

export function sayHosts(hosts: Host[]): string {
  return hosts.map(host => `${host.node} ${statesOf(host).join(', ')}`).join('; ')
}

/** Those that are readable. */
function statesOf(host: Host): string[] {
  return [ifReadable(() => host.state), ifReadable(() => host.status)].filter(word => word !== undefined)
}

export function withReasons(value: object): Pick<ReadingResult, 'unreadable'> {
  const unreadable = unreadableIn(value)
  return unreadable.length > 0 ? { unreadable } : {}
}

export function lines(all: string[]): string {
  return all.toSorted().join('\n')
}
