// The assertions of a scenario on a generic cluster, based on the user's commands, the endpoints and the workload.
import type { Cluster, ClusterNode } from '../../cluster.ts'
import type { Fault } from '../../fault.ts'
import { pauseProcess, pauseProcessWith } from '../../faults/process/pause-process.ts'
import { messageOf } from '../../text/error-text.ts'
import { message } from '../../message.ts'
import type { Story } from '../../scenario/steps/story.ts'
import { hasContainers, hasRootShell, dataNodesOf } from '../../target/target.ts'
import { eventually, type PollResult } from '../../time/eventually.ts'
import { othersThan } from '../../scenario/define.ts'
import { expectWritten } from '../shared/expectations.ts'
import { OwnUpgrades } from '../shared/rolling-upgrade.ts'
import type { ClusterDriver, ServiceFaults } from '../../scenario/context.ts'
import type { Load } from '../contract/system.ts'
import { milliseconds } from '../../time/duration.ts'
import { restingPolls } from '../../workload/abandoned-sessions.ts'
import { commandsOf } from './command-endpoints.ts'
import { timeoutsFor } from './limits.ts'
import { closedEverywhere, health } from './health.ts'
import { killService } from './faults/kill-service.ts'
import { stopNode, thoseThatRun } from './faults/stop-node.ts'
import { partitionFromPeers } from './quorum/partition-from-peers.ts'
import { withFailures } from './on-nodes.ts'
import { expectReplication } from './replication/expectation.ts'
import { mustServe } from './quorum/must-serve.ts'
import { partitionAtPeers } from './quorum/partition-at-peers.ts'
import { smallerSide } from './quorum/smaller-side.ts'
import { wipeNode } from './quorum/wipe-node.ts'
import { primariesAmong } from './sampler/primaries.ts'
import { askedStatus, noAnswer, type Status } from './sampler/status.ts'
import { runsOnlyOtherInstance } from '../../faults/process/processes.ts'
import { onService, serviceCalled } from './services.ts'
import type { GenericTarget } from './target.ts'
import { servicesOf, servicesWith } from './topology/members.ts'
import { lacksShards, shardName } from './topology/shards.ts'
import { acceptsOtherPrimary, noStandby, standbysOf } from './topology/standbys.ts'
import { shutDown } from '../../faults/node/shut-down.ts'
import { storedId } from '../../history/stored-ids.ts'
import { sayPossibleVoters } from '../../target/untested.ts'
import { onNodesOf } from '../../own-commands.ts'

/** A busy node may answer late. */
const primaryWithin = '30s'

export type Which = Parameters<ClusterDriver['primary']>[0]

interface Parts {
  cluster: Cluster<GenericTarget>
  story: Story
  workload: Load
  returnedEarly?: () => string[]
  isRejoining?: (node: string) => boolean
  status?: Status
}

export class GenericDriver implements ClusterDriver, ServiceFaults {
  readonly cluster: Cluster<GenericTarget>
  readonly story: Story
  readonly workload: Load
  readonly detectionTime: ClusterDriver['detectionTime']
  readonly upgrades = new OwnUpgrades(this)
  protected readonly timeouts: ReturnType<typeof timeoutsFor>
  protected readonly isRejoining: Parts['isRejoining']
  /** the service whose primary the scenario asked for last */
  #service: string | undefined
  /** the service whose turn it is, in a scenario for each primary */
  #turn: string | undefined
  #hasPartitioned = false
  readonly #status: Status
  readonly #returnedEarly: () => string[]

  constructor({
    cluster,
    story,
    workload,
    returnedEarly = () => [],
    isRejoining,
    status = askedStatus(cluster.access),
  }: Parts) {
    this.#status = status
    this.#returnedEarly = returnedEarly
    this.isRejoining = isRejoining
    this.cluster = cluster
    this.story = story
    this.workload = workload
    this.timeouts = timeoutsFor(cluster.target)
    this.detectionTime = this.timeouts.noticed
  }

  async primary(which?: Which, nodes?: readonly ClusterNode[]): Promise<ClusterNode> {
    const among = this.aimAt(which, nodes)
    const service = this.#service
    // Nodes are not asked at the same instant, so a failover may happen in between.
    const { value } = await eventually(
      `exactly one node is primary${service === undefined ? '' : ` of ${service}`} (\`isPrimary\`)`,
      async signal => {
        const { holding, explained } = await this.holding(among, signal)
        return { value: holding[0], satisfied: holding.length === 1, observed: explained(sayNodes(holding)) }
      },
      { within: primaryWithin, every: '500ms', signal: this.story.signal },
    )
    return value as ClusterNode
  }

  async forEachPrimary(turn: () => Promise<void>): Promise<void> {
    // Proxies have neither the votes nor the commands that these scenarios assume. The verdict names their services.
    const services = servicesOf(this.cluster.target).filter(
      ({ nodes }, index) => index === 0 || this.cluster.dataNodes.some(({ name }) => nodes.includes(name)),
    )
    // A plan is printed before the shards are read.
    if (lacksShards(this.cluster.target)) return this.story.step(turnOf(`${shardName(0)}, ${shardName(1)} …`), turn)
    if (services.length < 2) return turn()
    const done: string[] = []
    for (const { name: service } of services) {
      if (done.includes(service)) continue
      this.#service = this.#turn = service
      if (!this.story.dryRun) done.push(...(await this.#servicesOfPrimary()))
      await this.story.step(turnOf(service), turn)
    }
    this.#service = this.#turn = undefined
  }

  async standbyOf(primary: ClusterNode): Promise<ClusterNode> {
    const { target } = this.cluster
    const others = othersThan(primary, this.cluster)
    if (!target.services) return others[0]
    const standbys = this.story.dryRun
      ? servicesOf(target).flatMap(({ nodes }) => nodes.slice(1))
      : await standbysOf(target, this.#status, this.story.signal)
    const standby = others.find(({ name }) => standbys.includes(name))
    // The runner skips a scenario that needs a standby if there is none, which a dry run cannot know.
    if (!standby && !this.story.dryRun && !acceptsOtherPrimary(target)) throw new Error(noStandby)
    return standby ?? others[0]
  }

  membersWith(node: ClusterNode): readonly ClusterNode[] {
    const { target, nodes, dataNodes } = this.cluster
    const own = servicesWith(node.name, servicesOf(target)).flatMap(service => service.nodes)
    return (target.voters === 'witnesses' ? dataNodes : nodes).filter(({ name, role }) =>
      own.length === 0 ? role !== 'proxy' : own.includes(name) || role === 'witness',
    )
  }

  /** In an active-active cluster, the first node stands in for the primary. */
  async primariesAmong(
    nodes: readonly ClusterNode[],
    signal: AbortSignal,
    service = this.#service,
  ): Promise<ClusterNode[]> {
    const asked = this.#ofService(nodes, service)
    return this.cluster.target.activeActive
      ? asked.slice(0, 1)
      : (await this.holding(asked, signal, service, 1)).holding
  }

  async expectServed(nodes: readonly ClusterNode[]): Promise<void> {
    const services = servicesOf(this.cluster.target)
    const by = nodes.filter(({ name, role }) => role === undefined || servicesWith(name, services).length > 0)
    if (by.length === 0) throw new Error(`${sayNodes(nodes)} cannot serve: a witness only votes`)
    await this.expectServedBy(by)
    // A degraded cluster may list stale data, so data loss is checked only at the end.
    if (this.cluster.target.workload)
      await expectWritten(this, {
        title: message('step.records-acknowledged', 'writes are acknowledged'),
        thing: 'record',
        within: this.timeouts.writing,
      })
  }

  async expectPrimaryStays(primary: ClusterNode): Promise<void> {
    if (this.cluster.target.onNodes.holds === undefined && this.cluster.target.activeActive) return
    const [own] = servicesWith(primary.name, servicesOf(this.cluster.target))
    if (own && this.#ofService([primary], this.#service).length === 0) this.#service = own.name
    await this.story.expect(message('step.stays-primary', '{node} stays primary', { node: primary }), {
      check: storedId('check', 'no-needless-failover'),
      expected: primary.name,
      for: this.timeouts.noticed,
      every: '1s',
      look: async signal => {
        const first = await this.#isPrimary(primary, signal)
        // One "no" may be the command's mistake.
        return first.satisfied ? first : this.#isPrimary(primary, signal)
      },
    })
  }

  async expectHealthy(): Promise<void> {
    await this.story.expect(message('step.cluster-healthy', 'the cluster is healthy'), {
      check: 'cluster-converges',
      expected: message(
        'reason.no-node-finds-anything-missing-one',
        'every health check passes, one node is primary, and every endpoint answers',
      ),
      within: this.timeouts.whole,
      every: '1s',
      look: signal => health(this.cluster.access, signal, this.#status),
    })
    await expectReplication(this.cluster.access, this.story, this.timeouts.whole, this.#status)
  }

  mustServe(nodes: readonly ClusterNode[]): boolean {
    return mustServe(nodes, this.cluster.target)
  }

  partitionFromPeers(nodes: ClusterNode | readonly ClusterNode[]): Fault[] {
    this.#hasPartitioned = true
    const side = nodes instanceof Array ? smallerSide(nodes, this.cluster, this.cluster.target.voters) : [nodes]
    return side.flatMap(node => {
      const others = othersThan(node, this.cluster).filter(other => !side.some(({ name }) => name === other.name))
      return partitionFromPeers(node, others, this.cluster.target)
    })
  }

  partitionAtPeers(node: ClusterNode): Fault {
    return partitionAtPeers(node, othersThan(node, this.cluster))
  }

  wipeNode(node: ClusterNode): Fault {
    return wipeNode(node, this.cluster.target)
  }

  async servicesOn(node: ClusterNode): Promise<readonly string[]> {
    const { dryRun, signal } = this.story
    const { services = [] } = onNodesOf(this.cluster.target, node.name)
    if (dryRun) return services
    const context = { access: this.cluster.access, signal }
    const running: string[] = []
    for (const service of await thoseThatRun(services, node.name, context))
      if (!(await runsOnlyOtherInstance(serviceCalled(service), node.name, context))) running.push(service)
    if (running.length === 0) throw new Error(`none of \`onNodes.services\` runs on ${node}`)
    return running
  }

  get services(): readonly string[] {
    return this.cluster.target.onNodes.services ?? []
  }

  killService(node: ClusterNode, service: string, options?: { mayStayDown?: boolean }): Fault {
    return killService(node, service, onNodesOf(this.cluster.target, node.name).start, options)
  }

  pauseService(node: ClusterNode, service: string): Fault {
    return onService<Fault>(service, node, { whole: pauseProcess, alone: pauseProcessWith })
  }

  stopNode(node: ClusterNode): Fault {
    const { stop = '', start = '', services = [] } = onNodesOf(this.cluster.target, node.name)
    if (hasContainers(this.cluster.target) && stop === '') return shutDown(node)
    if (node.role === 'proxy' && stop === '')
      throw new Error(`the proxy ${node} needs its own \`onNodes.stop\` and \`.start\``)
    // Without a root shell, Haywire cannot see whether the services run.
    const seen = this.cluster.target.nodes.every(hasRootShell)
    return stopNode(node, { stop, start, services: seen ? services : [] })
  }

  /** The service that the argument of `primary()` names, and the nodes that may be its primary. */
  protected meaningOf(
    which: Which = this.cluster.nodes,
    nodes = this.cluster.nodes,
  ): { service?: string | undefined; among: readonly ClusterNode[] } {
    if (typeof which !== 'string') return { service: this.#turn, among: this.#ofService(which, this.#turn) }
    const names = Object.keys(this.cluster.target.services ?? {})
    if (names.includes(which)) return { service: which, among: this.#ofService(nodes, which) }
    const known = names.length > 0 ? `its \`services\` are: ${names.join(', ')}` : 'it has no `services`'
    throw new Error(`the target has no service ${JSON.stringify(which)}; ${known}`)
  }

  /** Makes later assertions refer to the service that `primary()` is asked for. Returns the nodes to ask. */
  protected aimAt(which: Which, nodes: readonly ClusterNode[] | undefined): readonly ClusterNode[] {
    const { service, among } = this.meaningOf(which, nodes)
    this.#service = service
    return among
  }

  protected async expectServedBy(serving: ClusterNode[]): Promise<void> {
    const { target } = this.cluster
    const services = servicesOf(target)
    const aimed = services.find(({ name }) => name === this.#service) ?? services[0]
    const by = this.#ofService(serving, aimed?.name)
    // Nodes of other services say nothing about where this one is. One that has lost its only node is nowhere.
    const isAimed = by.length > 0 || aimed?.nodes.length === 1
    if (target.onNodes.holds !== undefined && isAimed)
      await this.#expectTakeover(by, services.length > 1 ? aimed?.name : undefined)
    await this.#expectHeld(
      services.filter(service => service !== aimed || !isAimed).map(({ name }) => name),
      serving,
    )
    await this.expectAnswers(() => closedEverywhere(target, serving, this.cluster.access))
  }

  async #expectTakeover(by: ClusterNode[], service: string | undefined): Promise<void> {
    const { target } = this.cluster
    const how = target.kubernetes ? 'runs in a new container' : 'was rebooted'
    const advice = this.#hasPartitioned && !target.kubernetes ? sayPossibleVoters(target) : ''
    let returned: ClusterNode | undefined
    const title =
      service === undefined ? message('step.which-node-is-primary', 'find the primary') : findPrimaryOf(service)
    await this.story.expect(title, {
      check: storedId('check', 'primary-takes-over'),
      expected: by.join(' or ') || message('reason.one-node', 'one node'),
      within: this.timeouts.held,
      every: '500ms',
      look: async signal => {
        const { holding, explained } = await this.holding(by, signal, this.#service, 1)
        returned = holding.length === 0 ? await this.#returnedPrimary(signal) : undefined
        if (returned) return { value: holding, satisfied: true, observed: `${returned}, which ${how}` }
        // Several primaries are for the check of split brain to judge.
        const satisfied = holding.length > 0
        return {
          value: holding,
          satisfied,
          observed: satisfied
            ? sayNodes(holding)
            : explained(by.length > 0 ? `not ${by.join(' or ')}` : 'it has no other node') + advice,
        }
      },
    })
    // Replacing a member is how Kubernetes restores the service, so that counts as much as a failover.
    if (returned && !target.kubernetes)
      throw new Error(
        `${returned} was rebooted and became primary again before another node took over, so the failover was not ` +
          'tested. To test it, set the fence action to `off`, and for a crash also `kernel.panic` to 0',
      )
  }

  /** By the node's next answer. Missing samples are skipped. */
  async #isPrimary(node: ClusterNode, signal: AbortSignal): Promise<PollResult<ClusterNode[]>> {
    const { value } = await eventually(
      `${node} reports its role`,
      async signal => ({ value: await this.holding([node], signal), satisfied: true, observed: 'it does' }),
      { within: primaryWithin, every: '200ms', signal },
    ).catch((error: unknown) => Promise.reject(noAnswer(messageOf(error))))
    const satisfied = value.holding.length === 1
    return { value: value.holding, satisfied, observed: satisfied ? `${node}` : value.explained(`not ${node}`) }
  }

  /** A node that boots faster than the cluster fails over may rightly get its role back. */
  async #returnedPrimary(signal: AbortSignal): Promise<ClusterNode | undefined> {
    const nodes = this.#ofService(
      this.#returnedEarly().map(name => this.cluster.node(name)),
      this.#service,
    )
    // They may still be booting.
    const asked = await this.holding(nodes, signal).catch(() => undefined)
    return asked?.holding[0]
  }

  protected async expectAnswers(closedEndpoints: () => Promise<string[]>, within = this.timeouts.held): Promise<void> {
    const hasCommands = commandsOf(this.cluster.target).some(({ onAnyNode }) => !onAnyNode)
    const rest = hasCommands ? restingPolls(this.cluster.access, milliseconds(within)) : undefined
    await this.story.expect(message('step.clients-answered', 'clients are served'), {
      check: storedId('check', 'outage-within-limit'),
      expected: message('reason.answer-at-every-endpoint', 'every endpoint answers'),
      within,
      every: '500ms',
      look: async signal => {
        await rest?.(signal)
        const closed = await closedEndpoints()
        return { value: closed, satisfied: closed.length === 0, observed: closed.join('; ') || 'all answer' }
      },
    })
  }

  /** `explained` appends what the commands printed if no node is the primary. */
  protected async holding(
    asked: readonly ClusterNode[],
    signal: AbortSignal,
    service = this.#service,
    enough?: number,
  ): Promise<{ holding: ClusterNode[]; explained: (observed: string) => string }> {
    const { primaries, words } = await primariesAmong(asked, { status: this.#status, service, enough, signal })
    const holding = primaries.map(name => this.cluster.node(name))
    return { holding, explained: observed => (holding.length === 0 ? withFailures(observed, words) : observed) }
  }

  /** A service that the scenario does not aim at may be on any of its nodes. */
  async #expectHeld(services: string[], by: ClusterNode[]): Promise<void> {
    if (services.length === 0) return
    await this.story.expect(findPrimaryOf(services.join(', ')), {
      check: storedId('check', 'primary-takes-over'),
      expected: message('reason.one-node', 'one node'),
      within: this.timeouts.held,
      every: '500ms',
      look: async signal => {
        const found = await Promise.all(services.map(service => this.#primaryAnywhere(service, by, signal)))
        const lacking = found.filter(({ satisfied }) => !satisfied)
        const shown = (lacking.length > 0 ? lacking : found).map(({ value, observed }) =>
          services.length > 1 ? `${value}: ${observed}` : observed,
        )
        return { value: undefined, satisfied: lacking.length === 0, observed: shown.join('; ') }
      },
    })
  }

  /** The nodes outside `by` may be down. The value is the service. */
  async #primaryAnywhere(service: string, by: ClusterNode[], signal: AbortSignal): Promise<PollResult<string>> {
    const { holding, explained } = await this.holding(this.#ofService(by, service), signal, service, 1)
    const others =
      holding.length > 0 ? [] : this.#ofService(this.cluster.nodes, service).filter(node => !by.includes(node))
    const elsewhere = await Promise.allSettled(others.map(node => this.holding([node], signal, service)))
    const all = [...holding, ...elsewhere.flatMap(one => (one.status === 'fulfilled' ? one.value.holding : []))]
    return {
      value: service,
      satisfied: all.length > 0,
      observed: all.length > 0 ? sayNodes(all) : explained('no node'),
    }
  }

  /** All services of which the current one's primary is the primary. */
  async #servicesOfPrimary(): Promise<string[]> {
    const { name } = await this.primary()
    const { services = {} } = await this.#status.role(name, this.story.signal)
    return Object.keys(services).filter(service => services[service])
  }

  /** Those of these nodes that can be the primary of a service; without a name, of the first or only one. */
  #ofService(nodes: readonly ClusterNode[], service: string | undefined): ClusterNode[] {
    const own = servicesOf(this.cluster.target).find(({ name }) => service === undefined || name === service)
    return own ? nodes.filter(({ name }) => own.nodes.includes(name)) : dataNodesOf(nodes)
  }
}

/** For dry runs: no node is asked, and the first one counts as the primary. */
export class RehearsedGenericDriver extends GenericDriver {
  override async primary(which?: Which, nodes?: readonly ClusterNode[]): Promise<ClusterNode> {
    const [first] = this.aimAt(which, nodes)
    if (!first) throw new Error('the cluster has no nodes')
    return first
  }
}

function turnOf(service: string): string {
  return message('step.turn-of-service', 'test the primary of {service}', { service })
}

function findPrimaryOf(service: string): string {
  return message('step.primary-of-service', 'find the primary of {service}', { service })
}

function sayNodes(nodes: readonly ClusterNode[]): string {
  return nodes.join(' and ') || 'no node'
}
