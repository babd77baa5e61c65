// The peer list and the configuration primary, as a peer's console and XML API show them.
import { Unreadable } from '../../../unreadable.ts'
import type { Fact } from '../../contract/fact.ts'
import { countIn, onlyValue } from '../parse/wording.ts'
import { parseXConfiguration, type Setting } from '../parse/xconfiguration.ts'
import { primaryInXml } from '../parse/xml.ts'

export interface ListedPeer {
  /** from 1 */
  number: number
  address: string
}

const addressPath = /^alternates (?:peer )?(\d) (?:peer )?address$/i
/** Before X14 it was called the master. */
const primaryPath = /^alternates configuration ?(primary|master)$/i

export const clusterSettings: { peers: Fact<ListedPeer[]>; primary: Fact<number> } = {
  peers: {
    name: 'cluster-settings.peers',
    called: 'the peer list in `xConfiguration Alternates`',
    isList: true,
    isRequired: true,
    example: String.raw`extract: 'Peer \d Address: "(.+)"'`,
    builtIn(answer) {
      // A peer that was reset may have no such settings.
      if (/^\s*(?:\*c\/end\s*)?OK\s*$/.test(answer)) return []
      const settings = parseXConfiguration(answer)
      if (!settings.some(({ path }) => addressPath.test(path.join(' ')))) throw new Unreadable('it has no Peer Address')
      return peerAddresses(settings)
    },
    of: values => values.flatMap((address, index) => (address === '' ? [] : { number: index + 1, address })),
  },
  primary: {
    name: 'cluster-settings.primary',
    called: 'the number of the primary in `xConfiguration Alternates`',
    isRequired: true,
    example: String.raw`extract: 'ConfigurationPrimary: "?(\d)'`,
    builtIn: answer => countIn(onlyValue(primariesIn(parseXConfiguration(answer)), 'ConfigurationPrimary')),
    of: ([number = '']) => countIn(number),
  },
}

export const xmlPrimary: Fact<number> = {
  name: 'cluster-settings-by-xml.primary',
  called: 'the number of the primary in XML',
  example: 'xpath: //ConfigurationPrimary',
  builtIn(xml) {
    const number = primaryInXml(xml)
    if (number === undefined) throw new Unreadable('it shows no ConfigurationPrimary')
    return number
  },
  of: ([number = '']) => countIn(number),
}

/** The peer addresses that are set in `xConfiguration Alternates`. */
export function peerAddresses(settings: Setting[]): ListedPeer[] {
  return settings.flatMap(({ path, value }) => {
    const [, number] = addressPath.exec(path.join(' ')) ?? []
    return number === undefined || value === '' ? [] : [{ number: Number(number), address: value }]
  })
}

export function primariesIn(settings: Setting[]): string[] {
  return settings.flatMap(({ path, value }) => (primaryPath.test(path.join(' ')) ? value : []))
}
