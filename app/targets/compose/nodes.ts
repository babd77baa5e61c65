// Fills in the nodes of a target file that names only a compose file.
import { statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import type { ComposeService } from '../../../harness/target/target.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { chooseNodes } from './choose-nodes.ts'
import type { Service } from './project.ts'
import { witnessesOf } from './witnesses.ts'

type Node = ComposeService & { role?: 'witness' }

/** The nodes for the target file at `path`. Throws ExitError 2 if they are unclear. */
export function chosenNodes(
  { eligible, witnesses }: { eligible: Service[]; witnesses: Service[] },
  {
    compose,
    recognize,
    unsupported = {},
  }: { compose: string; recognize?: string | undefined; unsupported?: Record<string, string> },
  path: string,
): Node[] {
  for (const [command, why] of Object.entries(unsupported)) {
    const found = eligible.find(service => new RegExp(command).test(service.command))
    if (found) throw new ExitError(exitCodes.usage, `${compose} has the service ${found.name}: ${why}`)
  }
  const choice = chooseNodes(eligible, recognize)
  if ('nodes' in choice) return withWitnesses(choice.nodes, witnesses)
  const lines = choice.candidates.map(group => `  nodes: [${withWitnesses(group, witnesses).map(asYaml).join(', ')}]`)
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

/** The members and their own witnesses, unless there is no second node to fail over to. */
export function withWitnesses(members: Service[], witnesses: Service[]): Node[] {
  const nodes = nodesOf(members)
  if (nodes.length < 2) return nodes
  const own = witnessesOf(members, witnesses).filter(witness => !members.includes(witness) && !witness.sharesNetwork)
  return [...nodes, ...nodesOf(own).map((witness): Node => ({ ...witness, role: 'witness' }))]
}

function asYaml({ service, replica, role }: Node): string {
  return `{ service: ${service}${replica ? `, replica: ${replica}` : ''}${role ? `, role: ${role}` : ''} }`
}
