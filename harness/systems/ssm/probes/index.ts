// The slow witnesses of an SSM cluster: its page at the VIP, each server's console, and its database.
import type { SlowProbe } from '../../system.ts'
import { SsmGui } from '../gui.ts'
import type { SsmTarget } from '../target.ts'
import { watchConsole } from './console.ts'
import { watchGui } from './gui.ts'
import { factOfDatabase, watchDatabase } from './sql.ts'

export function slowProbes(target: SsmTarget): SlowProbe<SsmTarget>[] {
  const { nodes, capabilities } = target
  return [
    {
      probe: 'gui',
      awaited: true,
      start: ({ browser, looking: sampling }) => watchGui(new SsmGui(target, browser), sampling),
    },
    ...nodes.map(({ name }) => ({
      probe: 'console',
      node: name,
      // It says as much as the database, later.
      awaited: !capabilities.sql,
      start: ({ access, looking: sampling }: Parameters<SlowProbe['start']>[0]) => watchConsole(access, name, sampling),
    })),
    ...(capabilities.sql ? nodes : []).map(({ name }) => ({
      probe: 'sql',
      node: name,
      // A database that has just come up is not asked at once: judged before that, the cluster would not have been seen
      // whole.
      awaited: true,
      fact: factOfDatabase,
      start: ({ access, looking: sampling }: Parameters<SlowProbe['start']>[0]) =>
        watchDatabase(access, name, sampling),
    })),
  ]
}
