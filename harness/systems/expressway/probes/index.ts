// The slow probes of an Expressway cluster: each peer's console and web UI, and the SIP endpoints.
import type { SlowProbe } from '../../contract/system.ts'
import { PeerPages } from '../access/pages.ts'
import type { ExpresswayTarget } from '../target.ts'
import { watchConsole } from './console.ts'
import { endpointProbes } from './endpoints.ts'
import { longCallProbes } from './long-call.ts'
import { watchPages } from './page.ts'

export function slowProbes(target: ExpresswayTarget): SlowProbe<ExpresswayTarget>[] {
  const surfaces = target.nodes.flatMap(({ name }, is, { length: of }): SlowProbe<ExpresswayTarget>[] => [
    {
      probe: 'console',
      node: name,
      awaited: true,
      start: ({ access, looking: sampling }) => watchConsole(access, name, sampling),
    },
    {
      probe: 'page',
      node: name,
      awaited: true,
      start: ({ access, browser, looking: sampling }) => {
        const pages = new PeerPages(target, name, browser, 1, { usesBookmarks: true, access })
        watchPages(name, target, { pages, turn: { is, of } }, sampling)
      },
    },
  ])
  return [...surfaces, ...endpointProbes(target), ...longCallProbes(target)]
}
