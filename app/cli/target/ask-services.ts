// Settles which services of a compose file are the nodes of a new target, and asks if the file leaves that open.
import { listed, pattern } from '../../../harness/target/keys/fields.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { chooseNodes } from '../../targets/compose/choose-nodes.ts'
import type { Service } from '../../targets/compose/project.ts'
import type { Asker } from './ask.ts'

interface Hints {
  /** the values of --node */
  named: string[]
  recognize?: unknown
  asker?: Pick<Asker, 'ask'> | undefined
  say(line: string): void
}

/** Throws ExitError 2 for an unknown --node, or if the nodes are unclear and prompts are off. */
export async function askServices(services: Service[], { named, recognize, asker, say }: Hints): Promise<Service[]> {
  if (named.length > 0) {
    const found = called(named, services)
    if (typeof found === 'string') throw new ExitError(exitCodes.usage, found)
    return found
  }
  const choice = chooseNodes(services, pattern.safeParse(recognize).data)
  if ('nodes' in choice) return choice.nodes
  const unclear = 'the compose file does not show which services are the nodes.'
  if (!asker) {
    const flags = choice.candidates.map(group => group.map(({ name }) => `--node ${name}`).join(' '))
    throw new ExitError(exitCodes.usage, [`${unclear} Name each with --node. Candidates:`, ...flags].join('\n  '))
  }
  say([`${unclear} Candidates:`, ...choice.candidates.map(namesOf)].join('\n  '))
  for (;;) {
    const found = called(listed(await asker.ask('Services that are nodes, separated by commas')), services)
    if (typeof found === 'string') say(`  ${found}`)
    else if (found.length > 0) return found
  }
}

/** The services with these names, or what is wrong with one. */
function called(names: string[], services: Service[]): Service[] | string {
  const unknown = names.find(name => !services.some(service => service.name === name))
  if (unknown === undefined) return [...new Set(names)].flatMap(name => services.filter(each => each.name === name))
  return `the compose file starts no service ${unknown}; it starts: ${namesOf(services)}`
}

function namesOf(services: Service[]): string {
  return services.map(({ name }) => name).join(', ')
}
