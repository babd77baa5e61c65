// A rolling upgrade through the web UI, the primary first. While their versions differ, peers do not replicate and
// raise an alarm (Cluster Creation and Maintenance Deployment Guide; Alarms Reference, 20008).
import type { ClusterNode } from '../../cluster.ts'
import { message } from '../../message.ts'
import type { Upgrades } from '../../scenario/context.ts'
import { expectGreen } from './expectations/clustering-shown.ts'
import { expectToServe } from './expectations/sip-endpoints.ts'
import type { Expressway } from './expectations/expectations.ts'
import { systemUnit } from './access/system-unit.ts'
import { upgradeAsFault } from './expectations/upgrade.ts'

export class PeerUpgrades implements Upgrades {
  readonly #expressway: Expressway
  readonly #upgraded = new Set<ClusterNode>()

  constructor(expressway: Expressway) {
    this.#expressway = expressway
  }

  /** The peers that still have the old version while others have the new one. */
  get behind(): ClusterNode[] {
    const { nodes } = this.#expressway.cluster
    return this.#upgraded.size === 0 ? [] : nodes.filter(node => !this.#upgraded.has(node))
  }

  async inTurn(): Promise<ClusterNode[]> {
    const { primary, others } = await this.#expressway.roles()
    return [primary, ...others]
  }

  async upgrade(node: ClusterNode): Promise<void> {
    const { cluster, story } = this.#expressway
    if (this.#upgraded.size === 0) await this.#requireOlder()
    story.stage('fault')
    await upgradeAsFault(this.#expressway, node)
    this.#upgraded.add(node)
    story.stage('observe')
    await this.expectInTouch()
    await expectToServe(this.#expressway, cluster.nodes)
  }

  /** Without an older version there is no upgrade to test. This runs before any fault. */
  async #requireOlder(): Promise<void> {
    const { cluster, story } = this.#expressway
    const { version } = cluster.target.upgrade ?? {}
    for (const node of cluster.nodes)
      if ((await systemUnit(this.#expressway, node, 'Version', story.signal)) === version)
        throw new Error(`${node} already runs ${version}. Set \`upgrade\` to a newer package.`)
  }

  /** The product cannot be downgraded. */
  async bringBack(): Promise<void> {}

  /** Expects connected peers, which is as healthy as a cluster with two versions can be. */
  async expectInTouch(): Promise<void> {
    const { cluster, story } = this.#expressway
    await expectGreen(this.#expressway, cluster.nodes)
    if (this.behind.length > 0)
      await story.step(
        message(
          'step.peers-of-two-versions-copy-no',
          'peers with different versions report that they do not replicate',
        ),
        () => this.#expressway.expectAlarms(this.behind, ['20008'], { besides: ['20012', '40055'] }),
      )
  }
}
