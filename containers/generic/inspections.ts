// Adapts the `inSync` and `checks` of a cluster folder to its running containers.
import type { InspectionKeys, Source } from '../../harness/sources/keys.ts'
import { withStrictScript } from '../../harness/sources/read-command.ts'
import { withPathsIn } from './paths.ts'

/** Client commands run on the client machine, and relative paths start at the folder. */
export function placedInspections(
  { inSync, checks }: InspectionKeys,
  folder: string,
  byClients: (command: string) => string,
): InspectionKeys {
  // The shell that runs a pipeline is the client machine's.
  const strict = <T extends Source>(entries: Record<string, T> | undefined, isValue: boolean): typeof entries =>
    entries &&
    Object.fromEntries(
      Object.entries(entries).map(([name, one]) => [
        name,
        one.clientCommand ? withStrictScript(one, { isValue }) : one,
      ]),
    )
  const placed = withPathsIn(
    { inSync: strict(inSync, true), checks: strict(checks, false) },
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
