// The low-frequency probes of an SSM cluster: the page at the VIP, and each server's console and database.
import type { SlowProbe } from '../../contract/system.ts'
import { SsmGui } from '../access/gui.ts'
import { readsGui, type SsmTarget } from '../target.ts'
import { watchConsole } from './console.ts'
import { watchGui } from './gui.ts'
import { factOfDatabase, watchDatabase } from './sql.ts'

export function slowProbes(target: SsmTarget): SlowProbe<SsmTarget>[] {
  const { nodes, capabilities } = target
  const gui: SlowProbe<SsmTarget> = {
    probe: 'gui',
    awaited: true,
    start: ({ access, browser, looking: sampling }) => watchGui(new SsmGui(target, browser, 1, access), sampling),
  }
  return [
    ...(readsGui(target) ? [gui] : []),
    ...nodes.map(({ name }) => ({
      probe: 'console',
      node: name,
      // The console only repeats what SQL shows sooner.
      awaited: !capabilities.sql,
      start: ({ access, looking: sampling }: Parameters<SlowProbe['start']>[0]) => watchConsole(access, name, sampling),
    })),
    ...(capabilities.sql ? nodes : []).map(({ name }) => ({
      probe: 'sql',
      node: name,
      // A database that has just started is not sampled immediately. Wait for it, or the checks would never see the
      // cluster healthy.
      awaited: true,
      fact: factOfDatabase,
      start: ({ access, looking: sampling }: Parameters<SlowProbe['start']>[0]) =>
        watchDatabase(access, name, sampling),
    })),
  ]
}
