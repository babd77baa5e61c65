// Fills in the nodes of a target file that names only a compose file.
import { statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import type { ComposeService } from '../../../harness/target/target.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { chooseNodes } from './choose-nodes.ts'
import type { Service } from './project.ts'

/** The nodes for the target file at `path`. Throws ExitError 2 if they are unclear. */
export function chosenNodes(
  services: Service[],
  { compose, recognize }: { compose: string; recognize?: string | undefined },
  path: string,
): ComposeService[] {
  const choice = chooseNodes(services, recognize)
  if ('nodes' in choice) return nodesOf(choice.nodes)
  const lines = choice.candidates.map(group => `  nodes: [${nodesOf(group).map(asYaml).join(', ')}]`)
  throw new ExitError(
    exitCodes.usage,
    [`${compose} does not show which services are the nodes. List them in ${path}. Candidates:`, ...lines].join('\n'),
  )
}

/** The path of a compose file is relative to the target file. */
export function composeFileOf(compose: string, path: string): string {
  const file = resolve(dirname(path), compose)
  if (statSync(file, { throwIfNoEntry: false })?.isFile()) return file
  throw new ExitError(exitCodes.usage, `${path}: \`compose\` is ${file}, which is not a file`)
}

/** One node for each container. */
export function nodesOf(services: Service[]): ComposeService[] {
  return services.flatMap(({ name: service, replicas: length }) =>
    Array.from({ length }, (_, index) => (length === 1 ? { service } : { service, replica: index + 1 })),
  )
}

function asYaml({ service, replica }: ComposeService): string {
  return `{ service: ${service}${replica ? `, replica: ${replica}` : ''} }`
}
