// What ZStack shows of its management-node HA in each state, through console, web UI and wire, as expectations that a
// scenario can write down.
import { AccessError } from '../../access.ts'
import { brisk } from '../../access/exchange.ts'
import type { Cluster, ClusterNode } from '../../cluster.ts'
import { say, shows, type Partially } from '../../steps/matching.ts'
import { message } from '../../message.ts'
import type { Story } from '../../steps/story.ts'
import { expectAcknowledged, type ExpectOptions } from '../expectations.ts'
import type { Load, Parts } from '../system.ts'
import { commandOn } from '../titles.ts'
import { ApiError, type ZstackApi } from './api.ts'
import { timeoutsFor, type Timeouts } from './limits.ts'
import { askConsole, type ZshaWord } from './console.ts'
import type { ZstackGui } from './gui.ts'
import { health } from './health.ts'
import type { Host, HostInventory } from './hosts.ts'
import { hostsPageRead } from './readings.ts'
import type { ZstackTarget } from './target.ts'

/** Where the VM runs, and whose console says it. */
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

/** What the body of a ZStack scenario works with. */
export class Zstack {
  readonly cluster: Cluster<ZstackTarget>
  readonly story: Story
  readonly workload: Load
  /** how long to wait for what */
  readonly timeouts: Timeouts
  /** absent in a rehearsal, as the web UI is: ask them in an expectation's look */
  readonly api: ZstackApi
  readonly gui: ZstackGui
  /** Names a zone of this run's, and says that it will have to be removed. */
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

  /** The node that runs the management VM, as the first of these says; rejects unless it is one. */
  async primary(asked: readonly ClusterNode[] = this.cluster.nodes): Promise<ClusterNode> {
    const [node] = asked
    if (!node) throw new Error('no node is left to be asked')
    const word = await askConsole(this.cluster.access, node, this.story.signal)
    const [only, ...more] = word.runsOn
    if (only === undefined || more.length > 0)
      throw new Error(
        `expected one running management VM; ${node} says that it runs on ${word.runsOn.join(' and ') || 'no node'}`,
      )
    return this.cluster.node(only)
  }

  /** At least two, as management-node HA has three nodes or five. */
  othersThan({ name }: ClusterNode): [ClusterNode, ClusterNode, ...ClusterNode[]] {
    const [first, second, ...more] = this.cluster.nodes.filter(node => node.name !== name)
    if (!first || !second) throw new Error('management-node HA has three or five nodes')
    return [first, second, ...more]
  }

  /** `zsha status` on that node says so. */
  async expectStatus(node: ClusterNode, expected: Partially<ZshaWord>, wait: ExpectOptions = {}): Promise<void> {
    await this.story.expect(commandOn('zsha status', node), {
      check: 'console-as-documented',
      expected: say(expected),
      every: '500ms',
      ...wait,
      look: async signal => {
        const word = await askConsole(this.cluster.access, node, signal)
        // Some versions never say how the shared volume is, or who is alive.
        const untold = (['hostIo', 'alive'] as const).find(
          field => expected[field] !== undefined && word[field] === null,
        )
        if (untold && expected[untold] !== 'done.')
          throw new AccessError('broken', `zsha status on ${node} does not tell ${untold}`)
        return shows(word, untold ? { ...expected, [untold]: null } : expected)
      },
    })
  }

  /** Nobody is missing and the VM runs there, by that node's console or by another one's. */
  expectHealthy(
    primary: ClusterNode,
    { by = primary, ...wait }: ExpectOptions & { by?: ClusterNode } = {},
  ): Promise<void> {
    const services = this.cluster.nodes.map(({ name }) => name)
    return this.expectStatus(by, { runsOn: [primary.name], services, hostIo: 'done.' }, wait)
  }

  /** By the consoles of all nodes that are left, the same one of them runs the VM; which one. */
  async expectMovedFrom(lost: ClusterNode, { rows }: Pick<ExpectOptions, 'rows'> = {}): Promise<ClusterNode> {
    const [first, ...more] = this.othersThan(lost)
    const primary = await this.expectRuns({ notOn: lost, by: first, rows })
    for (const by of more) await this.expectRuns({ on: primary, by, rows })
    return primary
  }

  /** By that node's console one node runs the VM: of all, or of those that are left by the rest; which one. */
  async expectRuns({
    on,
    notOn,
    among = on ? [on] : notOn ? this.othersThan(notOn) : this.cluster.nodes,
    by,
    rows,
  }: Place & Pick<ExpectOptions, 'rows'>): Promise<ClusterNode> {
    const names = among.map(({ name }) => name)
    const seen = await this.story.expect(
      message('step.management-vm-by-zsha-status', 'the management VM, by zsha status on {node}', { node: by }),
      {
        check: 'console-as-documented',
        expected: message('reason.it-runs-on-node', 'it runs on {node}', { node: names.join(' or ') }),
        rows,
        within: this.timeouts.moved,
        every: '500ms',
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
    // Nothing is seen in a rehearsal, or where the check is taken out.
    return seen === undefined ? (on ?? by) : this.cluster.node(seen)
  }

  /** The web UI shows each node's host so. */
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

  /** The web UI shows the host of each node as used and connected. */
  expectHostsConnected(wait?: ExpectOptions): Promise<void> {
    const expected = this.cluster.nodes.map(({ name }) => [name, { state: 'Enabled', status: 'Connected' }] as const)
    return this.expectHosts(Object.fromEntries(expected), wait)
  }

  /** By the console of the node that is left, no node runs the VM. */
  expectNowhere(left: ClusterNode, wait: ExpectOptions): Promise<void> {
    return this.expectOn(undefined, { by: left, check: 'minority-holds-nothing', ...wait })
  }

  /** By its own console the VM stays where it is. */
  expectStaysOn(primary: ClusterNode, wait: ExpectOptions): Promise<void> {
    return this.expectOn(primary, { by: primary, check: 'no-automatic-failback', ...wait })
  }

  /** By that console the VM runs there, or nowhere. */
  async expectOn(
    primary: ClusterNode | undefined,
    { by, check = 'console-as-documented', ...wait }: ExpectOptions & { by: ClusterNode; check?: string },
  ): Promise<void> {
    const expected = primary?.name ?? 'nowhere'
    await this.story.expect(
      message('step.where-management-vm-runs-by-zsha', 'where the management VM runs, by zsha status on {node}', {
        node: by,
      }),
      {
        check,
        expected,
        every: '500ms',
        ...wait,
        look: async signal => {
          const { runsOn } = await askConsole(this.cluster.access, by, signal)
          const observed = runsOn.join(' and ') || 'nowhere'
          return { value: runsOn, satisfied: observed === expected, observed }
        },
      },
    )
  }

  /** Nobody answers at the VM's address; an API that says no is an answer. */
  async expectNoApi(wait: ExpectOptions): Promise<void> {
    await this.story.expect(message('step.api-at-vm-address', "the API at the VM's address"), {
      check: 'minority-holds-nothing',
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

  /** A zone that is asked for from now on is acknowledged, and all that were are listed. */
  async expectAcknowledged(title: string, { rows, check }: { rows?: string[]; check?: string } = {}): Promise<void> {
    await expectAcknowledged(this, {
      title,
      thing: 'zone',
      list: message('step.list-of-zones', 'the list of zones'),
      lossCheck: 'no-acknowledged-zone-lost',
      check,
      within: this.timeouts.writing,
      rows,
    })
  }

  /** All consoles agree that nobody is missing, and the platform has connected all hosts. */
  async expectSteady(wait: ExpectOptions): Promise<void> {
    await this.story.expect(message('step.cluster-steady', 'the cluster is steady'), {
      check: 'cluster-converges',
      expected: message(
        'reason.all-consoles-name-one-node',
        'all consoles name one node that runs the VM, and all nodes; all hosts are connected',
      ),
      every: '1s',
      ...wait,
      look: signal => health(this.cluster, this.api, signal),
    })
  }
}
