// `haywire target show`: prints a target file merged with its presets, without secrets.
import { Command } from 'commander'
import { stringify } from 'yaml'
import { textsIn } from '../../../harness/access/secrets.ts'
import { passwordsIn, withoutSecrets } from '../../../harness/text/secrets-in-text.ts'
import { redactor } from '../../../reports/redact.ts'
import { readLimited } from '../../input/source.ts'
import { clusterIn, targetFileIn } from '../../targets/cluster-folder.ts'
import { mergedKeysOf, readTargetFile } from '../../targets/target-file.ts'
import { footprintOf } from '../../catalogue/preview/footprint.ts'
import type { GenericTarget } from '../../../harness/systems/generic/target.ts'
import { keysOfEndpoint } from '../../targets/compose/endpoints.ts'

export function showCommand(): Command {
  return new Command('show')
    .description('print a target file merged with the presets that it extends; changes nothing')
    .argument('<target>', 'a target file, a cluster folder, or the name of an example cluster')
    .option('--json', 'print it as JSON')
    .action(show)
}

function show(target: string, { json = false }: { json?: boolean }): void {
  const isFolder = clusterIn(target) !== undefined
  const read = isFolder ? undefined : readTargetFile(target)
  const file = isFolder ? targetFileIn(target) : target
  const { name, system, compose, nodes, ...rest } = mergedKeysOf(readLimited(file), file)
  const chosen = read?.kubernetes
    ? undefined
    : read?.nodes.map(({ container, role }) => container && { ...container, role })
  // In a copy of the output, a preset's other candidates would count as the user's own.
  const { dataDirectories } = read ?? rest
  const keys = {
    name,
    system,
    compose,
    nodes: nodes ?? chosen,
    ...rest,
    dataDirectories,
    ...(read?.system === 'described' && fitted(rest, read as GenericTarget)),
  }
  const redact = redactor(textsIn(keys).flatMap(passwordsIn))
  const shown = (key: unknown, value: unknown): unknown => {
    if (typeof value !== 'string') return value
    return redact(key === 'body' || key === 'send' ? withoutSecrets(value) : value)
  }
  if (read && !json) for (const line of footprintOf(read)) process.stdout.write(`# ${line}\n`)
  process.stdout.write(json ? `${JSON.stringify(keys, shown, 2)}\n` : stringify(keys, shown, { lineWidth: 0 }))
}

/** The keys that depend on what Haywire has found: witnesses, a proxy, and the nodes' ports. */
function fitted(written: Record<string, unknown>, { doors, onWitnesses, voters }: GenericTarget): object {
  const endpoints: Record<string, unknown> = {}
  for (const [name, endpoint] of Object.entries(doors)) {
    endpoints[name] = Object(written.endpoints)[name]
    if (!('url' in endpoint)) continue
    endpoints[name] ??= endpoint.url
    if (endpoint.ports) endpoints[name] = { ...keysOfEndpoint(endpoints[name]), ports: endpoint.ports }
  }
  return { endpoints, onWitnesses: onWitnesses && written.onWitnesses, voters }
}
