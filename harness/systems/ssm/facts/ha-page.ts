// The facts in the High Availability Status window, and the page that they make up.
import { attemptToRead, partlyReadable, Unreadable } from '../../../unreadable.ts'
import type { Fact } from '../../contract/fact.ts'
import { readFacts, type Origin } from '../../shared/facts/read-facts.ts'
import {
  addressesOn,
  clusterOn,
  heartbeatOn,
  informationOn,
  messageOn,
  nodeOn,
  roleOf,
  stateOn,
  tabsOn,
  vipOn,
  type HaPage,
  type ServerTile,
  type ShownPage,
  type Side,
} from '../access/pages/high-availability.ts'
import { among, otherWording } from '../parse/wording.ts'
import { addressOf, onlyValue } from './values.ts'

type PageFact<Value> = Fact<Value, ShownPage>

const cluster: PageFact<HaPage['cluster']> = {
  name: 'ha-page.cluster',
  called: "the cluster's state on the page",
  values: ['Normal', 'Degraded'],
  labels: ['normal', 'degraded'],
  example: String.raw`extract: '(\w.*)\n.*\nHeartbeat'`,
  builtIn: clusterOn,
  of: onlyValue,
}

const heartbeat: PageFact<HaPage['heartbeat']> = {
  name: 'ha-page.heartbeat',
  called: "the heartbeat's state on the page",
  values: ['Connected', 'Disconnected'],
  labels: ['connected', 'disconnected'],
  example: 'field: Connection status',
  builtIn: heartbeatOn,
  of: onlyValue,
}

const vip: PageFact<string> = {
  name: 'ha-page.vip',
  called: 'the VIP on the page',
  example: String.raw`extract: 'VIP (\S+)'`,
  builtIn: vipOn,
  of: ([value = '']) => addressOf(value),
}

const addresses: PageFact<string[]> = {
  name: 'ha-page.addresses',
  called: "the active server's public and heartbeat address on the page, and then the standby's",
  isList: true,
  example: String.raw`extract: '\(([\d.]+)\)'`,
  builtIn: page => [...addressesOn(page, 'active'), ...addressesOn(page, 'standby')],
  of(values) {
    if (values.length !== 4) throw new Unreadable(`it finds ${values.length} addresses, not 4`)
    return values.map(addressOf)
  },
}

function nodeFact(side: Side): PageFact<string> {
  return {
    name: `ha-page.${side}`,
    called: `the name of the ${side} server on the page`,
    example: String.raw`extract: '${roleOf(side)}\s+public address\s+\S+\s+(\S+)'`,
    builtIn: page => nodeOn(page, side),
    of: onlyValue,
  }
}

function stateFact(side: Side): PageFact<string> {
  return {
    name: `ha-page.${side}-state`,
    called: `the state of the ${side} server on the page`,
    values: ['Active', 'Standby', 'Degraded'],
    labels: ['active', 'standby', 'degraded'],
    example: String.raw`extract: '${roleOf(side)}\s+public address\s+\S+\s+.*\n(.*)'`,
    builtIn: page => stateOn(page, side),
    of: onlyValue,
  }
}

export const haPageFacts = {
  cluster,
  heartbeat,
  vip,
  active: nodeFact('active'),
  activeState: stateFact('active'),
  standby: nodeFact('standby'),
  standbyState: stateFact('standby'),
  addresses,
}

/** A field that is unreadable throws when it is used. */
export async function haPageFrom(origin: Origin<ShownPage>): Promise<HaPage> {
  const servers = origin.access.target.nodes.map(({ name }) => name)
  let shown: ShownPage | undefined
  const facts = await readFacts(haPageFacts, {
    ...origin,
    async ask() {
      const answer = await origin.ask()
      shown = answer.raw
      return answer
    },
  })
  const wordingIn =
    <T>(what: string, read: (page: ShownPage) => T) =>
    (): T => {
      const value = shown
        ? attemptToRead(() => read(shown as ShownPage))
        : new Unreadable('`readings` replaces the page')
      if (value instanceof Unreadable) throw otherWording(what, value.message)
      return value
    }
  const tile = (side: Side, firstAddress: number) => (): ServerTile =>
    partlyReadable<ServerTile>({
      node: () => among(facts[side], servers) ?? facts[side],
      publicAddress: () => facts.addresses[firstAddress] ?? '',
      heartbeatAddress: () => facts.addresses[firstAddress + 1] ?? '',
      role: () => roleOf(side),
      state: () => facts[`${side}State`],
    })
  return partlyReadable<HaPage>({
    cluster: () => facts.cluster,
    message: wordingIn("the sentence beside the cluster's state", messageOn),
    heartbeat: () => facts.heartbeat,
    vip: () => facts.vip,
    active: tile('active', 0),
    standby: tile('standby', 2),
    tabs: wordingIn('the list of tabs', tabsOn),
    systemInformation: wordingIn('System Information', informationOn),
  })
}
