// The object that ZStack scenarios use to assert what the consoles, the web UI and the API show.
import { brisk } from '../../../access/http/exchange.ts'
import type { Cluster, ClusterNode } from '../../../cluster.ts'
import { say, shows, type Partially } from '../../../scenario/steps/matching.ts'
import { message } from '../../../message.ts'
import type { Story } from '../../../scenario/steps/story.ts'
import { expectAcknowledged, type ExpectOptions } from '../../shared/expectations.ts'
import type { Load, Parts } from '../../contract/system.ts'
import { commandOn } from '../../../scenario/titles.ts'
import { ApiError, type ZstackApi } from '../access/api.ts'
import { timeoutsFor, type Timeouts } from '../limits.ts'
import { askConsole, type ZshaWord } from '../access/console.ts'
import { statusPolling } from '../access/printed-status.ts'
import type { ZstackGui } from '../access/gui.ts'
import { volumeWorks } from '../facts/status.ts'
import { attemptToRead, partlyReadable, Unreadable } from '../../../unreadable.ts'
import { health } from '../health.ts'
import type { Host, HostInventory } from '../access/hosts.ts'
import { hostsPageRead } from '../readings/pages.ts'
import type { ZstackTarget } from '../target.ts'
import { storedId } from '../../../history/stored-ids.ts'
import { markJudged } from '../../../scenario/steps/notes.ts'

/** Where the VM is expected to run, and which node to ask (`by`). */
interface Place {
  on?: ClusterNode
  notOn?: ClusterNode
  among?: readonly ClusterNode[]
  by: ClusterNode
}

interface ZstackParts extends Pick<Parts, 'unique' | 'willMake'> {
  cluster: Cluster<ZstackTarget>
  story: Story
  workload: Load
  api: ZstackApi
  gui: ZstackGui
}

/** The `t.zstack` of a scenario: the cluster, and assertions about its state. */
export class Zstack {
  readonly cluster: Cluster<ZstackTarget>
  readonly story: Story
  readonly workload: Load
  /** How long to wait for each kind of event on this target. */
  readonly timeouts: Timeouts
  /** `api` and `gui` are absent in a dry run, so use them only inside an expectation's `look`. */
  readonly api: ZstackApi
  readonly gui: ZstackGui
  /** Returns a zone name that is unique to this run, and registers it for cleanup. */
  readonly newZone: (what: string) => string

  constructor({ cluster, story, workload, api, gui, unique, willMake }: ZstackParts) {
    this.cluster = cluster
    this.story = story
    this.workload = workload
    this.timeouts = timeoutsFor(cluster.target)
    this.api = api
    this.gui = gui
    this.newZone = what => {
      const name = `${cluster.target.workload?.prefix ?? 'hw'}-${unique}-${what}`
      willMake(name)
      return name
    }
  }

  /** @deprecated Use `timeouts`. */
  get patience(): Timeouts {
    return this.timeouts
  }

  /** @deprecated Use `primary`. */
  holder(asked?: readonly ClusterNode[]): Promise<ClusterNode> {
    return this.primary(asked)
  }

  /** @deprecated Use `expectHealthy`. */
  expectWhole(primary: ClusterNode, options?: ExpectOptions & { by?: ClusterNode }): Promise<void> {
    return this.expectHealthy(primary, options)
  }

  /**
   * Returns the node that runs the management VM, according to the first node in `asked`. Rejects unless exactly one
   * does.
   */
  async primary(asked: readonly ClusterNode[] = this.cluster.nodes): Promise<ClusterNode> {
    const [node] = asked
    if (!node) throw new Error('there is no node left to ask where the management VM runs')
    const word = await askConsole(this.cluster.access, node, this.story.signal)
    const [only, ...more] = word.runsOn
    if (only === undefined || more.length > 0)
      throw new Error(
        `expected one running management VM; ${node} says that it runs on ${word.runsOn.join(' and ') || 'no node'}`,
      )
    return this.cluster.node(only)
  }

  /** Returns all other nodes. There are at least two, because management-node HA has three or five nodes. */
  othersThan({ name }: ClusterNode): [ClusterNode, ClusterNode, ...ClusterNode[]] {
    const [first, second, ...more] = this.cluster.nodes.filter(node => node.name !== name)
    if (!first || !second) throw new Error('management-node HA has three or five nodes')
    return [first, second, ...more]
  }

  /** Expects `zsha status` on the node to show the given values. */
  async expectStatus(node: ClusterNode, expected: Partially<ZshaWord>, wait: ExpectOptions = {}): Promise<void> {
    await this.story.expect(commandOn('zsha status', node), {
      check: 'console-as-documented',
      expected: say(inWords(expected)),
      ...statusPolling,
      ...wait,
      look: async signal => {
        const word = await askConsole(this.cluster.access, node, signal)
        // Some versions do not print the state of the shared volume or the consul members.
        const unreported = (['hostIo', 'alive'] as const).find(
          field => expected[field] !== undefined && attemptToRead(() => word[field]) === null,
        )
        if (unreported && expected[unreported] !== volumeWorks)
          throw new Unreadable(`zsha status on ${node} does not show the ${statusWords[unreported]}`)
        // The console names nodes by their addresses.
        markJudged([/\b\d+(?:\.\d+){3}\b/, /Host I\/O|^done\./])
        return shows(inWords(word), inWords(unreported ? { ...expected, [unreported]: null } : expected))
      },
    })
  }

  /** Expects HA services on all nodes, a working shared volume and the VM on `primary`. `by` is the node to ask. */
  expectHealthy(
    primary: ClusterNode,
    { by = primary, ...wait }: ExpectOptions & { by?: ClusterNode } = {},
  ): Promise<void> {
    const services = this.cluster.nodes.map(({ name }) => name)
    return this.expectStatus(by, { runsOn: [primary.name], services, hostIo: volumeWorks }, wait)
  }

  /** Expects all remaining nodes to agree that one of them runs the VM, and returns that node. */
  async expectMovedFrom(lost: ClusterNode, { rows }: Pick<ExpectOptions, 'rows'> = {}): Promise<ClusterNode> {
    const [first, ...more] = this.othersThan(lost)
    const primary = await this.expectRuns({ notOn: lost, by: first, rows })
    for (const by of more) await this.expectRuns({ on: primary, by, rows })
    return primary
  }

  /** Expects the node `by` to report exactly one running VM, on a node that the options allow. Returns that node. */
  async expectRuns({
    on,
    notOn,
    among = on ? [on] : notOn ? this.othersThan(notOn) : this.cluster.nodes,
    by,
    rows,
  }: Place & Pick<ExpectOptions, 'rows'>): Promise<ClusterNode> {
    const names = among.map(({ name }) => name)
    const seen = await this.story.expect(
      message('step.management-vm-by-zsha-status', 'the management VM in zsha status on {node}', { node: by }),
      {
        check: 'console-as-documented',
        expected: message('reason.it-runs-on-node', 'it runs on {node}', { node: names.join(' or ') }),
        rows,
        within: this.timeouts.moved,
        ...statusPolling,
        look: async signal => {
          const { runsOn } = await askConsole(this.cluster.access, by, signal)
          const [only, ...more] = runsOn
          return {
            value: only,
            satisfied: only !== undefined && more.length === 0 && names.includes(only),
            observed: message('reason.it-runs-on-node', 'it runs on {node}', {
              node: runsOn.join(' and ') || 'no node',
            }),
          }
        },
      },
    )
    if (seen !== undefined) return this.cluster.node(seen)
    // Later steps would judge a guessed node, or inject a fault there.
    if (!on) this.story.requireNoDoubt()
    // There is no result in a dry run, or if the check is disabled.
    return on ?? by
  }

  /** Expects the web UI to show the given state for each host, keyed by node name. */
  async expectHosts(expected: Record<string, Partially<Host>>, wait: ExpectOptions = {}): Promise<void> {
    await this.story.expect(message('step.hosts-in-web-ui', 'the hosts in the web UI'), {
      check: 'gui-as-documented',
      needs: [hostsPageRead],
      expected: say(expected),
      every: '1s',
      ...wait,
      look: async signal => {
        const hosts = await this.gui.hosts(signal)
        return shows(Object.fromEntries(hosts.map(host => [host.node, host])), expected)
      },
    })
  }

  /** Expects the web UI to show every node's host as enabled and connected. */
  expectHostsConnected(wait?: ExpectOptions): Promise<void> {
    const expected = this.cluster.nodes.map(({ name }) => [name, { state: 'Enabled', status: 'Connected' }] as const)
    return this.expectHosts(Object.fromEntries(expected), wait)
  }

  /** Expects the remaining node to report that no node runs the VM. */
  expectNowhere(left: ClusterNode, wait: ExpectOptions): Promise<void> {
    return this.expectOn(undefined, { by: left, check: storedId('check', 'no-primary-without-quorum'), ...wait })
  }

  /** Expects the node to report that it still runs the VM. */
  expectStaysOn(primary: ClusterNode, wait: ExpectOptions): Promise<void> {
    return this.expectOn(primary, { by: primary, check: 'no-automatic-failback', ...wait })
  }

  /** Expects the node `by` to report the VM on `primary`, or on no node if `primary` is undefined. */
  async expectOn(
    primary: ClusterNode | undefined,
    { by, check = 'console-as-documented', ...wait }: ExpectOptions & { by: ClusterNode; check?: string },
  ): Promise<void> {
    const expected = primary?.name ?? 'nowhere'
    await this.story.expect(
      message('step.where-management-vm-runs-by-zsha', "the management VM's node in zsha status on {node}", {
        node: by,
      }),
      {
        check,
        expected,
        ...statusPolling,
        ...wait,
        look: async signal => {
          const { runsOn } = await askConsole(this.cluster.access, by, signal)
          const observed = runsOn.join(' and ') || 'nowhere'
          return { value: runsOn, satisfied: observed === expected, observed }
        },
      },
    )
  }

  /** Expects no response at the VM's address. An error response counts as a response. */
  async expectNoApi(wait: ExpectOptions): Promise<void> {
    await this.story.expect(message('step.api-at-vm-address', "the API at the VM's address"), {
      check: storedId('check', 'no-primary-without-quorum'),
      expected: 'no answer',
      every: '1s',
      ...wait,
      look: async signal => {
        const silence = await this.api.read<HostInventory>('/hosts', brisk, signal).then(
          () => undefined,
          (error: Error) => (error instanceof ApiError ? undefined : error.message),
        )
        return { value: silence, satisfied: silence !== undefined, observed: silence ?? 'it answers' }
      },
    })
  }

  /** Expects the platform to acknowledge a new zone, and to list every zone that it has acknowledged. */
  async expectAcknowledged(title: string, { rows, check }: { rows?: string[]; check?: string } = {}): Promise<void> {
    await expectAcknowledged(this, {
      title,
      thing: 'zone',
      list: message('step.list-of-zones', 'the list of zones'),
      lossCheck: storedId('check', 'no-data-loss', 'zstack'),
      check,
      within: this.timeouts.writing,
      rows,
    })
  }

  /** Expects a healthy cluster: all consoles agree that every node is up, and all hosts are connected. */
  async expectSteady(wait: ExpectOptions): Promise<void> {
    await this.story.expect(message('step.cluster-healthy', 'the cluster is healthy'), {
      check: 'cluster-converges',
      expected: message(
        'reason.all-consoles-name-one-node',
        "all consoles list every node and agree on the VM's node; all hosts are connected",
      ),
      every: '1s',
      ...wait,
      look: signal => health(this.cluster, this.api, signal),
    })
  }
}

const statusWords: Record<keyof ZshaWord, string> = {
  runsOn: 'the management VM runs on',
  services: 'HA services run on',
  alive: 'members that are alive',
  hostIo: 'test of the shared volume',
  configuration: 'configuration',
}

function inWords(status: Partially<ZshaWord>): object {
  const keys = Object.keys(status) as (keyof ZshaWord)[]
  return partlyReadable(Object.fromEntries(keys.map(key => [statusWords[key], () => status[key]])))
}
