// A rolling upgrade by the user's own commands: clients are served meanwhile, and the cluster is healthy before the
// next node's turn.
import type { ClusterNode } from '../../cluster.ts'
import type { Duration } from '../../time/duration.ts'
import { restoreVersion } from '../../faults/node/restore-version.ts'
import { downgrade, upgrade, versionOf } from '../../faults/node/upgrade.ts'
import type { Lease } from '../../leases/lease.ts'
import { message } from '../../message.ts'
import { hasRootShell, dataNodesOf, type OwnUpgrade, type Target } from '../../target/target.ts'
import { othersThan } from '../../scenario/define.ts'
import type { Capability } from '../contract/capability.ts'
import type { BasicDriver, ClusterDriver, Upgrades } from '../../scenario/context.ts'

/** Longer than an upgrade of one node may take. */
const oneNode: Duration = '90min'
/** For upgrading all nodes and rolling them back. */
const allNodes: Duration = '1440min'

export function withOwnUpgrades(driver: BasicDriver): ClusterDriver {
  return { ...driver, upgrades: new OwnUpgrades(driver) }
}

export class OwnUpgrades implements Upgrades {
  readonly #driver: BasicDriver
  readonly #noted = new Map<ClusterNode, Lease>()

  constructor(driver: BasicDriver) {
    this.#driver = driver
  }

  /** The primary comes last, so that there is only one switchover. A witness is not upgraded. */
  async inTurn(): Promise<ClusterNode[]> {
    const primary = await this.#driver.primary()
    return [...dataNodesOf(othersThan(primary, this.#driver.cluster)), primary]
  }

  async upgrade(node: ClusterNode): Promise<void> {
    const { cluster, story } = this.#driver
    const how = howOn(cluster.target)
    story.stage('fault')
    if (how.back !== undefined)
      this.#noted.set(
        node,
        await cluster.inject(restoreVersion(node, { ...how, back: how.back }), { for: allNodes, atOnce: true }),
      )
    await this.#give(node, upgrade(node, how))
  }

  async bringBack(): Promise<void> {
    const how = howOn(this.#driver.cluster.target)
    for (const node of this.#noted.size === 0 ? [] : await this.inTurn()) {
      const noted = this.#noted.get(node)
      if (!noted) continue
      await this.#give(node, downgrade(node, how))
      await noted.heal()
    }
  }

  async #give(node: ClusterNode, another: ReturnType<typeof upgrade>): Promise<void> {
    const { cluster, story } = this.#driver
    story.stage('fault')
    const lease = await cluster.inject(another, { for: oneNode })
    story.stage('observe')
    // In an active-active cluster each node that is named must serve, but this one has until it must be healthy.
    const isSpared = 'activeActive' in cluster.target && cluster.target.activeActive && cluster.dataNodes.length > 1
    // No role has to move there, so the upgrade ends with its command, and excuses no later outage of another node.
    if (isSpared) await lease.heal()
    await this.#driver.expectServed(cluster.nodes.filter(({ name }) => !isSpared || name !== node.name))
    if (!isSpared) await lease.heal()
    await this.#driver.expectHealthy()
    const { former } = lease.fault.parameters as typeof another.parameters
    await story.expect(message('step.version', 'the version of {node}', { node }), {
      check: 'every-fault-proven-and-healed',
      expected: message('reason.another-one-than-before', 'a different version'),
      look: async signal => {
        const is = await versionOf(node.name, another.parameters.version, { access: cluster.access, signal })
        return { value: is, satisfied: is !== former, observed: `${is}; before: ${former}` }
      },
    })
  }
}

function howOn({ name, upgrade }: Target): OwnUpgrade {
  if (upgrade && 'command' in upgrade) return upgrade
  throw new Error(`the target ${name} has no commands that upgrade a node`)
}

/** For a product with no built-in upgrade procedure. `consoleIsShell`: its administrator's login is a shell. */
export function byOwnCommands<T extends Target>({ consoleIsShell = true } = {}): Capability<T> {
  const canRun = ({ upgrade, nodes }: Target): boolean =>
    consoleIsShell || nodes.every(hasRootShell) || Object.values(upgrade ?? {}).every(part => typeof part !== 'string')
  return {
    has: target =>
      target.nodes.length > 1 && target.upgrade !== undefined && 'command' in target.upgrade && canRun(target),
    called: target =>
      target.nodes.length === 1
        ? 'second node'
        : canRun(target)
          ? 'upgrade commands (add `upgrade`)'
          : 'root shell for the `upgrade` commands (add `root` to each node)',
    remedy: {
      name: 'commands that upgrade a node and print its version (`upgrade`)',
      apply: target => ({ ...target, upgrade: { command: ':', version: ':', back: ':' } }),
    },
  }
}
