// The object that Expressway scenarios work with. Its assertions check the console, the web UI and the XML API
// separately.
import { setTimeout as pause } from 'node:timers/promises'
import type { Cluster, ClusterNode } from '../../../cluster.ts'
import { milliseconds, type Duration } from '../../../time/duration.ts'
import { message, nested } from '../../../message.ts'
import type { Story } from '../../../scenario/steps/story.ts'
import { eventually } from '../../../time/eventually.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import { timeoutsFor, type Timeouts } from '../limits.ts'
import { observeWhetherAway, type ExpresswayConsole } from '../access/console.ts'
import type { PeerPages } from '../access/pages.ts'
import type { ReadingName } from '../readings.ts'
import { clusterAlarms, nodeAt } from '../peers.ts'
import { allow, deniedLocation, deniedOn, deny, peerAddresses, primaryOf } from '../access/settings.ts'
import type { ExpresswayTarget } from '../target.ts'
import { alarmsInXml, deniedInXml } from '../parse/xml.ts'
import { certificateOf, xmlAt } from '../access/api.ts'

/** Loading a page is expensive, so assertions do not poll more often. */
const pollInterval: Duration = '500ms'

/** Extra time for the web UI to load and show a change, in ms. */
const pageMs = 5000

export type Nodes = ClusterNode | readonly ClusterNode[]

/** The interfaces that show only a peer's own alarms, for `by`. The web UI also shows those of other peers. */
export const ownAlarms = ['console', 'XML']

/** Restricts an assertion to some of `console`, `page` and `XML`. */
export interface BySome {
  by?: string[]
}

interface Parts {
  cluster: Cluster<ExpresswayTarget>
  story: Story
  console: ExpresswayConsole
  pagesOf(node: string): PeerPages
  /** distinguishes this run's names from those of other runs */
  unique: string
  /** Records a name before it is created, so that it is cleaned up later. */
  willMake(prefix: string): void
}

type ReadSurface<T> = (node: ClusterNode, signal: AbortSignal) => Promise<T>
/** How to read one interface, optionally with the reading that shows whether it is readable on this target. */
export type ExpectedSurface<T> = ReadSurface<T> | [reading: ReadingName, read: ReadSurface<T>]

/** An assertion about several nodes, made once for each interface that shows the value. */
interface Shown<T> {
  title(node: ClusterNode): string
  check: string
  expected: string
  rows?: string[]
  needs?: string[]
  within: Duration
  surfaces: Record<string, ExpectedSurface<T>>
  judge(seen: T): { satisfied: boolean; observed: string }
}

/** The argument of an Expressway scenario's body: the cluster, its consoles and web UI, and common assertions. */
export class Expressway {
  readonly cluster: Cluster<ExpresswayTarget>
  readonly story: Story
  readonly console: ExpresswayConsole
  /** how long assertions wait for each kind of event */
  readonly timeouts: Timeouts
  readonly #parts: Parts

  constructor(parts: Parts) {
    this.cluster = parts.cluster
    this.story = parts.story
    this.console = parts.console
    this.timeouts = timeoutsFor(parts.cluster.target)
    this.#parts = parts
  }

  /** @deprecated Use `timeouts`. */
  get patience(): Timeouts {
    return this.timeouts
  }

  /** The configuration primary, according to the peers. */
  async primary(): Promise<ClusterNode> {
    return this.cluster.node(await primaryOf(this.console, this.cluster.target, this.story.signal))
  }

  /** The primary and the subordinates in order. `peer` and `lastPeer` are the first and the last subordinate. */
  async roles(): Promise<{ primary: ClusterNode; others: ClusterNode[]; peer: ClusterNode; lastPeer: ClusterNode }> {
    const primary = await this.primary()
    const others = this.cluster.nodes.filter(node => node !== primary)
    const [peer = primary] = others
    return { primary, others, peer, lastPeer: others.at(-1) ?? peer }
  }

  /** The peer's FQDN. A scenario that uses it needs `peers-by-name`. */
  fullName({ name }: Pick<ClusterNode, 'name'>): string {
    return `${name}.${this.cluster.target.web.domain}`
  }

  pagesOf(node: ClusterNode): PeerPages {
    return this.#parts.pagesOf(node.name)
  }

  /** The fingerprint of the certificate that a peer presents. */
  certificate(node: ClusterNode, signal: AbortSignal): Promise<string> {
    return certificateOf(node, this.cluster.target, signal)
  }

  async enterAsRoot(
    node: ClusterNode,
    command: string,
    signal: AbortSignal,
    options: { stdin?: string } = {},
  ): Promise<string> {
    return (await this.cluster.access.root(node.name).run(command, { signal, ...options })).stdout
  }

  /** Waits for a fixed time. Use it only if there is nothing to poll. */
  wait(length: Duration): Promise<void> {
    return pause(milliseconds(length), undefined, { signal: this.story.signal })
  }

  /** The peer's number on System > Clustering, starting at 1. */
  async numberOf(node: ClusterNode): Promise<number> {
    const settings = await this.console.settings(node, 'Alternates', this.story.signal)
    const found = peerAddresses(settings).find(({ address }) => nodeAt(address, this.cluster.target) === node.name)
    if (!found) throw new Error(`${node} is not in its own peer list`)
    return found.number
  }

  /** The peer list of `node`, in order. */
  async addresses(node: ClusterNode): Promise<string[]> {
    const settings = await this.console.settings(node, 'Alternates', this.story.signal)
    return peerAddresses(settings)
      .toSorted((a, b) => a.number - b.number)
      .map(({ address }) => address)
  }

  /** Waits for a rebooting peer to go down and to come back. */
  async comesBack(node: ClusterNode): Promise<void> {
    await this.story.step(message('fault.node-away', '{node} is down', { node }), () =>
      eventually(`${node} is down`, signal => observeWhetherAway(this.console, node, signal), {
        within: this.timeouts.healthy,
        signal: this.story.signal,
      }),
    )
    await this.answers(node)
  }

  /** Waits until the consoles answer, so that the time allowed for replication starts only then. */
  async answers(nodes: Nodes): Promise<void> {
    await all(
      [nodes].flat().map(node => {
        const title = message('fault.node-answers', '{node} answers', { node })
        const observe = async (signal: AbortSignal) => ({
          value: await this.console.enter(node, 'xStatus SystemUnit', signal),
          satisfied: true,
          observed: '',
        })
        return this.story.step(title, () =>
          eventually(title, observe, { within: this.timeouts.healthy, every: pollInterval, signal: this.story.signal }),
        )
      }),
    )
  }

  /** Changes the shared configuration on one peer by adding a deny list entry. Returns the entry's name. */
  async change(node: ClusterNode, what: string): Promise<string> {
    const { unique, willMake } = this.#parts
    const name = `${this.cluster.target.workload?.prefix ?? 'hw'}-${unique}-${what}`
    await this.story.step(
      message(
        'step.change-configuration-may-not-register',
        'change the configuration on {node}: add {name} to the deny list',
        { node, name },
      ),
      async () => {
        willMake(name)
        await deny(this.console, node, name, this.story.signal)
      },
    )
    return name
  }

  /** Reverts a change on one peer, which need not be the peer on which it was made. */
  async withdraw(node: ClusterNode, name: string): Promise<void> {
    await this.story.expect(
      message('step.take-back-that-may-not-register', 'remove {name} from the deny list on {node}', {
        node,
        name,
      }),
      {
        check: 'configuration-follows-the-primary',
        expected: 'the entry exists, and the console deletes it',
        acts: true,
        look: async signal => {
          const { found, left } = await allow(this.console, node, each => each === name, signal)
          const observed = found === 0 ? 'it was not there' : left > 0 ? 'it is still there' : 'it was deleted'
          return { value: found, satisfied: found > 0 && left === 0, observed }
        },
      },
    )
  }

  /**
   * Expects each of `nodes` to have exactly these cluster alarms; `[]` means none. Alarms in `besides` are ignored. The
   * web UI shows the alarms of all reachable peers, so pass `by: ownAlarms` if the peers' alarms differ.
   */
  async expectAlarms(
    nodes: Nodes,
    alarms: string[],
    { besides = [], by, ...options }: ExpectOptions & BySome & { besides?: string[] } = {},
  ): Promise<void> {
    const wanted = alarms.toSorted().join(' and ')
    const surfaces: Shown<string[]>['surfaces'] = {
      console: ['alarms-by-console', (node, signal) => this.console.alarms(node, signal)],
      page: ['alarms-by-page', (node, signal) => this.pagesOf(node).alarms(signal)],
      XML: [
        'alarms-by-xml',
        async (node, signal) => alarmsInXml(await xmlAt('/Status/Alarm', node, this.cluster.target, signal)),
      ],
    }
    await this.bySurface(nodes, {
      title: node =>
        wanted === ''
          ? message('step.has-no-alarm-of-cluster', '{node} has no cluster alarm', { node })
          : message('step.has-alarms', '{node} has the alarms {alarms}', { node, alarms: wanted }),
      check: 'alarms-as-documented',
      expected: wanted || message('state.none', 'none'),
      within: this.timeouts.healthy,
      ...options,
      surfaces: chosen(surfaces, by),
      judge: seen => {
        // An expected alarm counts even if it is not a cluster alarm.
        const own = seen.filter(alarm => alarms.includes(alarm) || clusterAlarms([alarm]).length > 0)
        const counted = own.filter(alarm => alarms.includes(alarm) || !besides.includes(alarm))
        return {
          satisfied: counted.join(' and ') === wanted,
          observed: own.join(' and ') || message('state.none', 'none'),
        }
      },
    })
  }

  /** Expects each of `nodes` to have all of these changes, named as `change` returned them. */
  expectToHave(nodes: Nodes, changes: string | string[], options: ExpectOptions = {}): Promise<void> {
    return this.#expectChanges(nodes, [changes].flat(), { isThere: true, ...options })
  }

  /** Expects each of `nodes` to have none of these changes, in every interface or only in those named in `by`. */
  expectToLack(nodes: Nodes, changes: string | string[], options: ExpectOptions & BySome = {}): Promise<void> {
    return this.#expectChanges(nodes, [changes].flat(), { isThere: false, ...options })
  }

  async #expectChanges(
    nodes: Nodes,
    names: string[],
    { isThere, by, ...options }: ExpectOptions & BySome & { isThere: boolean },
  ): Promise<void> {
    const count = names.length
    const surfaces: Shown<string[]>['surfaces'] = {
      console: [
        'deny-list-by-console',
        async (node, signal) => {
          const denied = (await deniedOn(this.console, node, signal)).map(({ name }) => name)
          return names.filter(name => denied.includes(name))
        },
      ],
      page: [
        'deny-list-by-page',
        async (node, signal) => {
          const denied = await this.pagesOf(node).denied(signal)
          return names.filter(name => denied.includes(name))
        },
      ],
      XML: [
        'deny-list-by-xml',
        async (node, signal) => {
          const xml = await xmlAt(deniedLocation, node, this.cluster.target, signal)
          const denied = deniedInXml(xml, names)
          return names.filter(name => denied.includes(name))
        },
      ],
    }
    await this.bySurface(nodes, {
      title: node =>
        isThere
          ? message(
              'step.has-changes',
              '{node} has {count, plural, one {the change} =2 {both changes} other {all # changes}}',
              {
                node,
                count,
              },
            )
          : message(
              'step.lacks-changes',
              '{node} {count, plural, one {does not have the change} other {has none of the # changes}}',
              { node, count },
            ),
      check: 'configuration-follows-the-primary',
      expected: isThere ? onDenyList(names) : notOnDenyList(names),
      within: this.timeouts.copy,
      ...options,
      surfaces: chosen(surfaces, by),
      judge: there => {
        const missing = names.filter(name => !there.includes(name))
        return isThere
          ? {
              satisfied: missing.length === 0,
              observed: missing.length === 0 ? onDenyList(there) : notOnDenyList(missing),
            }
          : { satisfied: there.length === 0, observed: there.length === 0 ? notOnDenyList(missing) : onDenyList(there) }
      },
    })
  }

  /** Makes one assertion per node and interface, and waits for all of them in parallel. */
  async bySurface<T>(nodes: Nodes, { title, within, surfaces, judge, ...expectation }: Shown<T>): Promise<void> {
    await all(
      [nodes].flat().flatMap(node =>
        Object.entries(surfaces).map(([surface, by]) => {
          const [read, ...needs] = typeof by === 'function' ? [by] : [by[1], by[0]]
          return this.story.expect(titleBy(title(node), surface), {
            ...expectation,
            needs: [...needs, ...(expectation.needs ?? [])],
            within: surface === 'page' ? `${milliseconds(within) + pageMs}ms` : within,
            every: pollInterval,
            look: async signal => {
              const value = await read(node, signal)
              return { value, ...judge(value) }
            },
          })
        }),
      ),
    )
  }
}

/** Lets every assertion finish and be recorded before the first failure ends the scenario. */
async function all(assertions: Promise<unknown>[]): Promise<void> {
  const failed = (await Promise.allSettled(assertions)).find(({ status }) => status === 'rejected')
  if (failed?.status === 'rejected') throw failed.reason
}

function onDenyList(names: string[]): string {
  return message('reason.on-deny-list', '{names} on the deny list', { names: names.join(', ') })
}

function notOnDenyList(names: string[]): string {
  return message('reason.not-on-deny-list', '{names} not on the deny list', { names: names.join(', ') })
}

function titleBy(title: string, surface: string): string {
  const step = nested(title)
  if (surface === 'console') return message('step.step-by-console', '{step} (console)', { step })
  if (surface === 'page') return message('step.by-page', '{step} (web UI)', { step })
  return message('step.by-surface', '{step} ({surface})', { step, surface })
}

/** Keeps the named interfaces, or all of them if `names` is undefined. */
export function chosen<T>(surfaces: Record<string, T>, names: string[] | undefined): Record<string, T> {
  return names ? Object.fromEntries(Object.entries(surfaces).filter(([surface]) => names.includes(surface))) : surfaces
}
