// The facts in `zsha status`: who runs the management VM and the HA services, who is alive, and the shared volume.
import type { Target } from '../../../target/target.ts'
import { inOneLine } from '../../../text/words.ts'
import { Unreadable } from '../../../unreadable.ts'
import type { Fact } from '../../contract/fact.ts'
import { quoted } from '../../transcripts/transcript.ts'
import { wordingFor } from '../labels.ts'
import { complaint } from '../parse/status.ts'
import { isError, isNode, memberRows, runningCopies, serviceRows, withoutPort, type Named } from './rows.ts'
import { isSame, type Sections } from './sections.ts'

export const statusRead = 'zsha-status'
/** What `hostIo` is if the shared volume works, whatever the console prints. */
export const volumeWorks = 'done.'

type StatusFacts = {
  runsOn: Fact<string[], Sections>
  services: Fact<string[], Sections>
  /** null if this version does not print it */
  alive: Fact<string[] | null, Sections>
  hostIo: Fact<string | null, Sections>
}

/** With `namesRenamed`, a missing section is unreadable if there is an unknown one, which may have taken its place. */
export function statusFacts(target: Named, { namesRenamed = false } = {}): StatusFacts {
  const nodes = { isList: true, of: (values: string[]) => nodesAmong(values, target) } as const
  const linesOf = (sections: Sections, name: 'members' | 'hostIo'): string[] | undefined =>
    namesRenamed && sections.hasUnknown ? sections.required(name) : sections.optional(name)
  return {
    runsOn: {
      ...nodes,
      name: `${statusRead}.vm-node`,
      called: 'the node that runs the management VM',
      isRequired: true,
      example: String.raw`extract: '(\S+) : running'`,
      builtIn: sections => called(runningCopies(sections, target), target),
    },
    services: {
      ...nodes,
      name: `${statusRead}.services`,
      called: 'the nodes that run the HA services',
      example: String.raw`extract: '([\d.]+)[ :]+nfs-\d'`,
      builtIn: sections => called(serviceRows(sections, target).map(addressOf), target),
    },
    alive: {
      ...nodes,
      name: `${statusRead}.alive`,
      called: 'the Consul members that are alive',
      example: String.raw`extract: '([\d.]+):8301 +alive'`,
      builtIn(sections) {
        const lines = linesOf(sections, 'members')
        const alive = lines && memberRows(lines, target).filter(({ isAlive }) => isAlive)
        return alive ? called(alive.map(addressOf), target) : null
      },
    },
    hostIo: {
      name: `${statusRead}.volume`,
      called: 'the state of the shared volume',
      values: ['works', 'fails'],
      builtIn(sections) {
        const lines = linesOf(sections, 'hostIo')
        return lines ? volumeIn(lines, target) : null
      },
      of: ([value = '']) => (value === 'works' ? volumeWorks : value),
    },
  }
}

/** Whether the target file has an entry for `zsha status` or for one of its facts. */
export function isStatusReplaced({ readings = {} }: Pick<Target, 'readings'>): boolean {
  return Object.keys(readings).some(name => name.split('.')[0] === statusRead)
}

/** Finds a node by its name or any of its addresses. */
export function nodeAt({ nodes }: Pick<Named, 'nodes'>, address: string): string | undefined {
  return nodes.find(({ name, addresses }) => name === address || Object.values(addresses).includes(address))?.name
}

const addressOf = ({ address }: { address: string }): string => address

function nodesAmong(values: string[], target: Named): string[] {
  const words = values.map(withoutPort)
  const unknown = words.find(word => !isNode(word, target))
  if (unknown !== undefined) throw new Unreadable(`${quoted(unknown)} is neither an address nor the name of a node`)
  return [...new Set(called(words, target))]
}

/** Converts addresses to node names and sorts them, because consul's order changes as members come and go. */
function called(addresses: string[], target: Named): string[] {
  const places = target.nodes.map(({ name }) => name)
  const placeOf = (name: string): number => (places.includes(name) ? places.indexOf(name) : places.length)
  return addresses.map(address => nodeAt(target, address) ?? address).toSorted((a, b) => placeOf(a) - placeOf(b))
}

/** No document shows a volume that fails, so only an error message counts as that. */
function volumeIn(section: string[], target: Named): string {
  // Standard error follows the last section, with Consul's errors about the others.
  const lines = section.filter(line => !(complaint.test(line) && /consul|members/i.test(line)))
  const { hostIoWorks } = wordingFor(target)
  const isGood = (line: string): boolean => hostIoWorks.some(word => isSame(line, word))
  const errors = lines.filter(line => !isGood(line) && isError(line))
  if (errors.length === 0 && lines.some(isGood)) return volumeWorks
  if (errors.length > 0 && errors[0] === lines[0] && !lines.some(isGood)) return inOneLine(errors.join(' '))
  throw new Unreadable(`it shows ${quoted(lines.join('\n'))}, not ${quoted(hostIoWorks[0])}`)
}
