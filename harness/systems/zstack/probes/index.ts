// The slow probes of a ZStack cluster: each node's console, the web UI, and the platform's API.
import type { SlowProbe } from '../../contract/system.ts'
import { ZstackGui } from '../access/gui.ts'
import type { ZstackTarget } from '../target.ts'
import { watchConsole } from './console.ts'
import { startProbe, watchStart } from './start.ts'
import { watchHosts } from './web-ui.ts'
import { watchPlatform } from './platform.ts'

export function slowProbes({ nodes, businessVms }: ZstackTarget): SlowProbe<ZstackTarget>[] {
  const surfaces = nodes.map(({ name }): SlowProbe<ZstackTarget> => ({
    probe: 'console',
    node: name,
    awaited: true,
    start: ({ access, looking: sampling }) => watchConsole(access, name, sampling),
  }))
  surfaces.push({
    probe: 'web-ui',
    awaited: false,
    start: ({ access, browser, looking: sampling }) =>
      watchHosts(new ZstackGui(access.target, browser, access), sampling),
  })
  surfaces.push({
    probe: startProbe,
    awaited: false,
    start: ({ access, looking: sampling }) => watchStart(access.target, sampling),
  })
  if (businessVms === undefined) return surfaces
  return [
    ...surfaces,
    {
      probe: 'platform',
      awaited: true,
      start: ({ access, looking: sampling }) => watchPlatform(access.target, sampling),
    },
  ]
}
