// What an Expressway cluster shows in each state, by console, page and XML, as expectations that a scenario can write
// down. Each of the three is asked by itself.
import { setTimeout as pause } from 'node:timers/promises'
import type { Cluster, ClusterNode } from '../../cluster.ts'
import { milliseconds, type Duration } from '../../time/duration.ts'
import { message, nested } from '../../message.ts'
import type { Story } from '../../steps/story.ts'
import { eventually } from '../../time/eventually.ts'
import type { ExpectOptions } from '../expectations.ts'
import { timeoutsFor, type Timeouts } from './limits.ts'
import { observeWhetherAway, type ExpresswayConsole } from './console.ts'
import type { PeerPages } from './pages.ts'
import type { ReadingName } from './readings.ts'
import { clusterAlarms, nodeAt } from './peers.ts'
import { allow, deniedLocation, deniedOn, deny, isDeniedIn, peerAddresses, primaryOf } from './settings.ts'
import type { ExpresswayTarget } from './target.ts'
import { alarmsInXml, certificateOf, xmlAt } from './wire.ts'

/** Pages cost a browser's work: they are not asked more often. */
const pollInterval: Duration = '500ms'

/** A person waits that long for a page which shows what has become true, in ms. */
const pageMs = 5000

export type Nodes = ClusterNode | readonly ClusterNode[]

/** Where a peer's own alarms are, and no other's. */
export const ownAlarms = ['console', 'XML']

/** Who is asked, where not everybody can be. */
export interface BySome {
  by?: string[]
}

interface Parts {
  cluster: Cluster<ExpresswayTarget>
  story: Story
  console: ExpresswayConsole
  pagesOf(node: string): PeerPages
  /** tells this run's names from every other's */
  unique: string
  /** Says, before it is made, what will have to be removed. */
  willMake(prefix: string): void
}

type ReadSurface<T> = (node: ClusterNode, signal: AbortSignal) => Promise<T>
/** With the reading that shows whether it can be read there at all; without one it is taken for granted. */
export type ExpectedSurface<T> = ReadSurface<T> | [reading: ReadingName, read: ReadSurface<T>]

/** What each of some nodes shows, on each surface that shows it. */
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

/** What the body of an Expressway scenario works with. */
export class Expressway {
  readonly cluster: Cluster<ExpresswayTarget>
  readonly story: Story
  readonly console: ExpresswayConsole
  /** how long to wait for what */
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

  /** The peer from which the others copy, as they say themselves. */
  async primary(): Promise<ClusterNode> {
    return this.cluster.node(await primaryOf(this.console, this.cluster.target, this.story.signal))
  }

  /** The primary and the others in their order, with the first and the last of them: scenarios break one. */
  async roles(): Promise<{ primary: ClusterNode; others: ClusterNode[]; peer: ClusterNode; lastPeer: ClusterNode }> {
    const primary = await this.primary()
    const others = this.cluster.nodes.filter(node => node !== primary)
    const [peer = primary] = others
    return { primary, others, peer, lastPeer: others.at(-1) ?? peer }
  }

  /** By which the other peers may know it, for scenarios that need `peers-by-name`. */
  fullName({ name }: Pick<ClusterNode, 'name'>): string {
    return `${name}.${this.cluster.target.web.domain}`
  }

  pagesOf(node: ClusterNode): PeerPages {
    return this.#parts.pagesOf(node.name)
  }

  /** Of the certificate that a peer shows, the fingerprint. */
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

  /** For what takes its time and cannot be seen to be done. */
  wait(length: Duration): Promise<void> {
    return pause(milliseconds(length), undefined, { signal: this.story.signal })
  }

  /** Under which the fields of System > Clustering have it, from 1. */
  async numberOf(node: ClusterNode): Promise<number> {
    const settings = await this.console.settings(node, 'Alternates', this.story.signal)
    const found = peerAddresses(settings).find(({ address }) => nodeAt(address, this.cluster.target) === node.name)
    if (!found) throw new Error(`${node} is not among the addresses of its own peers`)
    return found.number
  }

  /** Of all peers by their numbers, as that one has them. */
  async addresses(node: ClusterNode): Promise<string[]> {
    const settings = await this.console.settings(node, 'Alternates', this.story.signal)
    return peerAddresses(settings)
      .toSorted((a, b) => a.number - b.number)
      .map(({ address }) => address)
  }

  /** Waits for a peer that was told to reboot: until it is away, and then until it is back. */
  async comesBack(node: ClusterNode): Promise<void> {
    await this.story.step(message('fault.node-away', '{node} is away', { node }), () =>
      eventually(`${node} is away`, signal => observeWhetherAway(this.console, node, signal), {
        within: this.timeouts.whole,
        signal: this.story.signal,
      }),
    )
    await this.answers(node)
  }

  /** Waits for peers that were away: what they copy is counted from then. */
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
          eventually(title, observe, { within: this.timeouts.whole, every: pollInterval, signal: this.story.signal }),
        )
      }),
    )
  }

  /** Changes something that all peers share on one of them, and returns by what it is known. */
  async change(node: ClusterNode, what: string): Promise<string> {
    const { unique, willMake } = this.#parts
    const name = `${this.cluster.target.workload?.prefix ?? 'hw'}-${unique}-${what}`
    await this.story.step(
      message(
        'step.change-configuration-may-not-register',
        'change the configuration on {node}: {name} may not register',
        { node, name },
      ),
      async () => {
        willMake(name)
        await deny(this.console, node, name, this.story.signal)
      },
    )
    return name
  }

  /** Takes such a change back on one of them, which need not be where it was made. */
  async withdraw(node: ClusterNode, name: string): Promise<void> {
    await this.story.expect(
      message('step.take-back-that-may-not-register', 'take back on {node} that {name} may not register', {
        node,
        name,
      }),
      {
        check: 'configuration-follows-the-primary',
        expected: 'it was there, and the console deletes it',
        acts: true,
        look: async signal => {
          const { found, left } = await allow(this.console, node, each => each === name, signal)
          const observed = found === 0 ? 'it was not there' : left > 0 ? 'it is still there' : 'just that'
          return { value: found, satisfied: found > 0 && left === 0, observed }
        },
      },
    )
  }

  /**
   * Each has these alarms of the cluster's, and no others of them but those of `besides`, which follow from the same
   * cause; none: `[]`. A page shows those of all peers that it reaches: `ownAlarms` is for what one peer has, and others
   * have not.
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
          ? message('step.has-no-alarm-of-cluster', "{node} has no alarm of the cluster's", { node })
          : message('step.has-alarms', '{node} has the alarms {alarms}', { node, alarms: wanted }),
      check: 'alarms-as-documented',
      expected: wanted || message('state.none', 'none'),
      within: this.timeouts.whole,
      ...options,
      surfaces: chosen(surfaces, by),
      judge: seen => {
        // One that is asked for counts, whatever it is about.
        const own = seen.filter(alarm => alarms.includes(alarm) || clusterAlarms([alarm]).length > 0)
        const counted = own.filter(alarm => alarms.includes(alarm) || !besides.includes(alarm))
        return {
          satisfied: counted.join(' and ') === wanted,
          observed: own.join(' and ') || message('state.none', 'none'),
        }
      },
    })
  }

  /** Each has all of these changes, by their names. */
  expectToHave(nodes: Nodes, changes: string | string[], options: ExpectOptions = {}): Promise<void> {
    return this.#expectChanges(nodes, [changes].flat(), { isThere: true, ...options })
  }

  /** Each has none of these changes, by all surfaces or by those that are named. */
  expectToLack(nodes: Nodes, changes: string | string[], options: ExpectOptions & BySome = {}): Promise<void> {
    return this.#expectChanges(nodes, [changes].flat(), { isThere: false, ...options })
  }

  async #expectChanges(
    nodes: Nodes,
    names: string[],
    { isThere, by, ...options }: ExpectOptions & BySome & { isThere: boolean },
  ): Promise<void> {
    const said = names.join(' and ')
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
          return names.filter(name => isDeniedIn(xml, name))
        },
      ],
    }
    await this.bySurface(nodes, {
      title: node =>
        isThere
          ? message('step.has-what-was-changed-elsewhere', '{node} has what was changed elsewhere: {what}', {
              node,
              what: said,
            })
          : message('step.does-not-have-what-was-changed', '{node} does not have what was changed elsewhere: {what}', {
              node,
              what: said,
            }),
      check: 'configuration-follows-the-primary',
      expected: isThere
        ? message('reason.all-of-it-there', 'all of it is there')
        : message('reason.nothing-of-it-there', 'nothing of it is there'),
      within: this.timeouts.copy,
      ...options,
      surfaces: chosen(surfaces, by),
      judge: there => ({
        satisfied: there.length === (isThere ? names.length : 0),
        observed:
          there.length === 0
            ? message('reason.nothing-of-it-there', 'nothing of it is there')
            : `${there.join(' and ')} is there`,
      }),
    })
  }

  /** An assertion for each surface of each node, all of them waited for at the same time. */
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

/** All of them are told before the first that failed ends the scenario. */
async function all(told: Promise<unknown>[]): Promise<void> {
  const failed = (await Promise.allSettled(told)).find(({ status }) => status === 'rejected')
  if (failed?.status === 'rejected') throw failed.reason
}

function titleBy(title: string, surface: string): string {
  const step = nested(title)
  if (surface === 'console') return message('step.step-by-console', '{step}, by console', { step })
  if (surface === 'page') return message('step.by-page', '{step}, by page', { step })
  return message('step.by-surface', '{step}, by {surface}', { step, surface })
}

/** Of the surfaces those that are named; all where none is. */
export function chosen<T>(surfaces: Record<string, T>, names: string[] | undefined): Record<string, T> {
  return names ? Object.fromEntries(Object.entries(surfaces).filter(([surface]) => names.includes(surface))) : surfaces
}
