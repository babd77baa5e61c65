// What ZStack's readings receive, and the results that several of them share.
import type { ReadingResult, Reader } from '../../contract/reading.ts'
import type { Host } from '../access/hosts.ts'
import type { ZstackTarget } from '../target.ts'

export type Found = Reader<ZstackTarget>

export function hostsResult(hosts: Host[]): Required<Pick<ReadingResult, 'facts' | 'working'>> {
  return {
    facts: {
      hosts: lines(hosts.map(({ node, state, status }) => `${node} ${state} ${status}`)),
      'names of hosts': hosts.map(({ node }) => node).join('\n'),
    },
    working: hosts.flatMap(({ node, status }) => (status === 'Connected' ? node : [])),
  }
}

export function lines(all: string[]): string {
  return all.toSorted().join('\n')
}
