// Adapts the `inSync` and `checks` of a cluster folder to its running containers.
import type { InspectionKeys, Source } from '../../harness/sources/keys.ts'
import { withPipefail } from '../../harness/sources/read-command.ts'
import { withPathsIn } from './paths.ts'

/** Client commands run on the client machine, and relative paths start at the folder. */
export function placedInspections(
  { inSync, checks }: InspectionKeys,
  folder: string,
  byClients: (command: string) => string,
): InspectionKeys {
  // The shell that runs a pipeline is the client machine's.
  const items = Object.entries(inSync ?? {}).map(
    ([name, item]) => [name, item.clientCommand ? withPipefail(item) : item] as const,
  )
  const placed = withPathsIn(
    { inSync: inSync && Object.fromEntries(items), checks },
    { secrets: folder, modules: folder },
  )
  return JSON.parse(JSON.stringify(placed), (key, value: unknown) =>
    key === 'clientCommand' && typeof value === 'string' ? byClients(value) : value,
  ) as InspectionKeys
}

export function inspectsFromClient({ inSync = {}, checks = {} }: InspectionKeys): boolean {
  const sources: Source[] = [...Object.values(inSync), ...Object.values(checks)]
  return sources.some(({ clientCommand }) => clientCommand !== undefined)
}
