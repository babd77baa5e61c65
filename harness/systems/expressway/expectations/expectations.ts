// The object that Expressway scenarios work with. Its assertions check the console, the web UI and the XML API
// separately.
import { setTimeout as pause } from 'node:timers/promises'
import type { Cluster, ClusterNode } from '../../../cluster.ts'
import { milliseconds, type Duration } from '../../../time/duration.ts'
import { message } from '../../../message.ts'
import type { Story } from '../../../scenario/steps/story.ts'
import { eventually } from '../../../time/eventually.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import { timeoutsFor, type Timeouts } from '../limits.ts'
import { observeWhetherAway, type ExpresswayConsole } from '../access/console.ts'
import type { PeerPages } from '../access/pages.ts'
import { nodeAt } from '../peers.ts'
import { allow, clusterSettingsOn, deny, primaryOf } from '../access/settings.ts'
import type { ExpresswayTarget } from '../target.ts'
import { certificateOf } from '../access/api.ts'
import { pollInterval, type Nodes, type BySome, type Shown, bySurface, all } from './surfaces.ts'
import type { Parts } from './parts.ts'
import { expectAlarms } from './alarms.ts'
import { expectChanges } from './replicated-changes.ts'
import { answerOfExit } from '../../../text/no-answer.ts'
import { AccessError } from '../../../access.ts'

/** The `t.expressway` of a scenario: the cluster, its consoles and web UI, and common assertions. */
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
    const { code, stdout, stderr } = await this.cluster.access.root(node.name).run(command, { signal, ...options })
    // The output may be a log, in which "permission denied" is content.
    if (answerOfExit({ code, stdout: '', stderr }) !== null) return stdout
    throw new AccessError('broken', `a command on ${node.name} could not run: ${stderr.trim() || 'it was killed'}`)
  }

  /** Waits for a fixed time. Use it only if there is nothing to poll. */
  wait(length: Duration): Promise<void> {
    return pause(milliseconds(length), undefined, { signal: this.story.signal })
  }

  /** The peer's number on System > Clustering, starting at 1. */
  async numberOf(node: ClusterNode): Promise<number> {
    const { peers } = await clusterSettingsOn(this.console, node, this.story.signal)
    const found = peers.find(({ address }) => nodeAt(address, this.cluster.target) === node.name)
    if (!found) throw new Error(`${node} is not in its own peer list`)
    return found.number
  }

  /** The peer list of `node`, in order. */
  async addresses(node: ClusterNode): Promise<string[]> {
    const { peers } = await clusterSettingsOn(this.console, node, this.story.signal)
    return peers.toSorted((a, b) => a.number - b.number).map(({ address }) => address)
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

  /** Records that a factory reset has emptied this peer. Once all peers are empty, no test data is left to remove. */
  wasReset(node: ClusterNode): void {
    this.#parts.destroyed?.(node.name)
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
  expectAlarms(
    nodes: Nodes,
    alarms: string[],
    options: ExpectOptions & BySome & { besides?: string[] } = {},
  ): Promise<void> {
    return expectAlarms(this.#parts, nodes, alarms, options)
  }

  /** Expects each of `nodes` to have all of these changes, named as `change` returned them. */
  expectToHave(nodes: Nodes, changes: string | string[], options: ExpectOptions = {}): Promise<void> {
    return expectChanges(this.#parts, nodes, [changes].flat(), { isThere: true, ...options })
  }

  /** Expects each of `nodes` to have none of these changes, in every interface or only in those named in `by`. */
  expectToLack(nodes: Nodes, changes: string | string[], options: ExpectOptions & BySome = {}): Promise<void> {
    return expectChanges(this.#parts, nodes, [changes].flat(), { isThere: false, ...options })
  }

  /** Makes one assertion per node and interface, and waits for all of them in parallel. */
  bySurface<T>(nodes: Nodes, shown: Shown<T>): Promise<void> {
    return bySurface(this.story, nodes, shown)
  }
}
