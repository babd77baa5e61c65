// Which peers a peer lists, and the state of each, on its console and on System > Clustering.
import type { Seen } from '../../../access/browser/page-query.ts'
import { Unreadable } from '../../../unreadable.ts'
import type { Fact } from '../../contract/fact.ts'
import { databaseOn, databaseStates, peerRowsOn, type PeerRow } from '../access/page-contents.ts'
import type { ExpresswayWording } from '../labels.ts'
import { statusIn } from '../parse/answer.ts'
import { blocksIn, isBlank, knownWord, onlyValue, unknownWord, valuesCalled, wordIn } from '../parse/wording.ts'
import { peerBlocksIn, resolvedIn, withoutPort } from '../peers.ts'

/** From Cisco document 217230. */
const states = ['Active', 'Failed', 'Unknown', 'This system']
const certificateStates = ['Valid', 'Invalid', 'Unknown']

const list = { isList: true, of: (values: string[]) => values } as const

export interface ConsoleAnswer {
  text: string
  /** its configuration names no other peer, so it may list none */
  isAlone?: boolean
}

type Lists<Key extends string, Raw> = Record<Key, Fact<string[], Raw>>

export function consolePeers(words: ExpresswayWording): Lists<'addresses' | 'states', ConsoleAnswer> {
  const statusOf = (text: string) => statusIn(text, /alternates|peer/i)
  return {
    addresses: {
      name: 'peers-by-console.addresses',
      called: 'the addresses of the peers in `xStatus Alternates`',
      example: `extract: 'Address: "(.+)"'`,
      isList: true,
      of: values => values.map(withoutPort),
      builtIn({ text, isAlone }) {
        if (isAlone) return []
        const addresses = peerBlocksIn(statusOf(text), words).map(({ address }) => address)
        if (addresses.length === 0) throw new Unreadable(`it shows no peer with ${words.peerOf.join(' or ')}`)
        return addresses
      },
    },
    states: {
      ...list,
      name: 'peers-by-console.states',
      called: 'the states of the peers in `xStatus Alternates`',
      example: `extract: 'Status: "(.+)"'`,
      values: states,
      builtIn({ text, isAlone }) {
        if (isAlone) return []
        const status = statusOf(text)
        const listed = peerBlocksIn(status, words).map(({ block }) => block)
        const numbered = blocksIn(status).flatMap(([name, block]) =>
          /\d$/.test(name) && !isBlank(block) ? [block] : [],
        )
        const blocks = listed.length > 0 ? listed : numbered
        if (blocks.length === 0) throw new Unreadable('it shows no peer')
        return blocks.map(block => {
          const shown = valuesCalled(block, words.peerState)
          const known = [...shown.slice(0, 1).map(stateIn), ...shown.slice(1).flatMap(one => wordIn(one, states) ?? [])]
          return onlyValue(known, `${words.peerState.join(' or ')} of a peer`)
        })
      },
    },
  }
}

export function pagePeers(
  words: ExpresswayWording,
): Lists<'addresses' | 'states' | 'certificates', Seen> & { database: Fact<string, Seen> } {
  const rowsOn = (seen: Seen): PeerRow[] => {
    const rows = peerRowsOn(seen, words)
    if (!rows) throw new Unreadable(`it has no field ${words.peerAddress[0]}`)
    return rows
  }
  return {
    addresses: {
      isList: true,
      name: 'clustering-page.addresses',
      called: 'the addresses of the peers in System > Clustering',
      example: String.raw`extract: 'Peer \d address\W+([\w.:-]+\.[\w-]+)'`,
      builtIn: seen => rowsOn(seen).map(({ address }) => address),
      // A page may repeat a field for each line beside it.
      of: values => [...new Set(values)].filter(address => address !== ''),
    },
    states: {
      ...list,
      name: 'clustering-page.states',
      called: 'the states of the peers in System > Clustering',
      example: String.raw`extract: 'Clustering: (This system|\w+)'`,
      values: states,
      builtIn: seen =>
        rowsOn(seen).map(({ address, state }) => {
          if (state === undefined) throw new Unreadable(`it shows no state beside ${address}`)
          return stateIn(state)
        }),
    },
    certificates: {
      ...list,
      name: 'clustering-page.certificates',
      called: 'the states of the certificates in System > Clustering',
      example: String.raw`extract: 'Certificate: (\w+)'`,
      values: certificateStates,
      builtIn(seen) {
        const shown = rowsOn(seen).map(({ certificate = '' }) => certificate)
        if (shown.length > 0 && shown.every(one => one === '')) throw new Unreadable('it shows no certificate')
        return shown.map(one => one.replace(/^\w+/, word => knownWord(word, certificateStates)))
      },
    },
    database: {
      name: 'clustering-page.database',
      called: 'the state of the cluster database in System > Clustering',
      example: 'field: Cluster database status',
      values: databaseStates,
      builtIn(seen) {
        const shown = databaseOn(seen, words)
        if (shown === undefined) throw new Unreadable(`it shows no ${words.databaseStatus[0]}`)
        return knownWord(shown, databaseStates)
      },
      of: ([state = '']) => state,
    },
  }
}

/** Pairs each address with the value in the same place. Throws `Unreadable` if their numbers differ. */
export function byAddress(addresses: string[], values: () => string[]): Record<string, string> {
  const shown = addresses.length === 0 ? [] : values()
  if (shown.length !== addresses.length)
    throw new Unreadable(
      `Haywire found ${addresses.length} addresses of peers, but ${shown.length} states. ` +
        'Each entry under `readings` must select one value for each peer.',
    )
  return Object.fromEntries(addresses.flatMap((address, index) => (shown[index] ? [[address, shown[index]]] : [])))
}

/** In the document's spelling. Anything after `Active` but `as NAME` is unknown, since it may change the meaning. */
export function stateIn(text: string): string {
  const name = /^\W*active\W+as\W+([\w.:-]*\w)/i.exec(text)?.[1]
  const [listed, resolved] = [/\(\s*resolved\W+([\w.:-]+)/i.exec(text)?.[1], resolvedIn(text)]
  if (name !== undefined)
    return `Active as ${name}${listed && resolved ? ` (Resolved '${listed}' as '${resolved}')` : ''}`
  const state = wordIn(text, states) ?? wordIn(/^\W*(this\W*system|failed|unknown)\b/i.exec(text)?.[1] ?? '', states)
  if (state === undefined) throw unknownWord(text, states)
  return state
}
