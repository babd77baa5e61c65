// Adapts the `inSync` and `checks` of a cluster folder to its running containers.
import { resolve } from 'node:path'
import type { InspectionKeys, Source } from '../../harness/systems/generic/inspections/keys.ts'
import { withPipefail } from '../../harness/systems/generic/inspections/read-command.ts'

const filesAt = ['secret', 'password', 'ca', 'certificate', 'privateKey', 'passphrase']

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
  return JSON.parse(JSON.stringify({ inSync: inSync && Object.fromEntries(items), checks }), (key, value: unknown) => {
    if (typeof value !== 'string') return value
    if (key === 'clientCommand') return byClients(value)
    if (key === 'module') return resolve(folder, value)
    return filesAt.includes(key) ? value.replace(/(?<=^file:).+/, path => resolve(folder, path)) : value
  }) as InspectionKeys
}

export function inspectsFromClient({ inSync = {}, checks = {} }: InspectionKeys): boolean {
  const sources: Source[] = [...Object.values(inSync), ...Object.values(checks)]
  return sources.some(({ clientCommand }) => clientCommand !== undefined)
}
