// The facts on the web UI's page of hosts: three columns of one table.
import { isIP } from 'node:net'
import type { Seen } from '../../../access/browser/page-query.ts'
import { partlyReadable, Unreadable } from '../../../unreadable.ts'
import type { Fact } from '../../contract/fact.ts'
import { quoted } from '../../transcripts/transcript.ts'
import { statesIn, statusesIn, wordIn, type Host } from '../access/hosts.ts'
import { anyOf, wordingFor } from '../labels.ts'
import type { Named } from './rows.ts'
import { nodeAt } from './status.ts'

export const hostsPageRead = 'hosts-page'

type Columns = { [Key in keyof Host]: Host[Key][] }
type HostFacts = { [Key in keyof Host]: Fact<Columns[Key], Seen> }
type Heading = 'stateColumn' | 'statusColumn'

export function hostFacts(target: Named): HostFacts {
  const wording = wordingFor(target)
  const missing = (heading: Heading | 'hostAddress'): never => {
    throw new Unreadable(`the page has no table with "${wording[heading][0]}" (the label \`${heading}\`)`)
  }
  const column = <Word extends string>(heading: Heading, words: Record<Word, RegExp>) => ({
    isList: true as const,
    values: Object.keys(words),
    example: `cell: { column: ${wording[heading][0]} }`,
    builtIn: (seen: Seen) =>
      (hostRows(seen, heading, target) ?? missing(heading)).map(({ address, cell }) => {
        const word = wordIn(words, cell)
        if (word === undefined) throw new Unreadable(`the host ${address} is shown as ${quoted(cell)}`)
        return word
      }),
    of: (values: string[]) => values as Word[],
  })
  const nodesAt = (addresses: string[]): string[] =>
    addresses.map(address => {
      const node = nodeAt(target, address)
      if (node === undefined && isIP(address) === 0) throw new Unreadable(`${quoted(address)} is not an address`)
      return node ?? address
    })
  return {
    node: {
      name: `${hostsPageRead}.address`,
      called: 'the addresses of the hosts in the web UI',
      isList: true,
      example: `cell: { column: ${wording.hostAddress[0]} }`,
      builtIn(seen) {
        const rows = hostRows(seen, 'statusColumn', target) ?? hostRows(seen, 'stateColumn', target)
        return (rows ?? missing('hostAddress')).map(({ address }) => nodeAt(target, address) ?? address)
      },
      of: nodesAt,
    },
    state: {
      name: `${hostsPageRead}.state`,
      called: 'whether each host is enabled in the web UI',
      ...column('stateColumn', statesIn(wording)),
    },
    status: {
      name: `${hostsPageRead}.status`,
      called: 'whether each host is connected in the web UI',
      ...column('statusColumn', statusesIn(wording)),
    },
  }
}

/** A host's state or status throws when it is used, if its column is unreadable. */
export function hostsOf(columns: Columns): Host[] {
  const { node: nodes } = columns
  const cell = <Value>(values: Value[], row: number): Value => {
    if (values.length === nodes.length) return values[row] as Value
    throw new Unreadable(`\`readings\` give ${values.length} values for the ${nodes.length} hosts in the web UI`)
  }
  return nodes.map((node, row) =>
    partlyReadable<Host>({
      node: () => node,
      state: () => cell(columns.state, row),
      status: () => cell(columns.status, row),
    }),
  )
}

/** Undefined if the page has no table with the addresses and this column. */
export function hostRows(seen: Seen, heading: Heading, target: Named): { address: string; cell: string }[] | undefined {
  const wording = wordingFor(target)
  const rows = seen.rows({ address: anyOf(wording.hostAddress), cell: anyOf(wording[heading]) })
  return rows?.filter(({ address }) => address !== '')
}
