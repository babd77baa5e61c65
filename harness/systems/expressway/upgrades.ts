// Peers are upgraded by the product's own page, the primary first. While they have two versions they copy nothing,
// and say so by an alarm (Cluster Creation and Maintenance Deployment Guide; Alarms Reference, 20008).
import type { ClusterNode } from '../../cluster.ts'
import { message } from '../../message.ts'
import type { Upgrades } from '../scenario-context.ts'
import { expectGreen } from './clustering-shown.ts'
import { expectToServe } from './sip-endpoints-expected.ts'
import type { Expressway } from './expectations.ts'
import { systemUnit } from './system-unit.ts'
import { upgradeAsFault } from './upgrade.ts'

export class PeerUpgrades implements Upgrades {
  readonly #expressway: Expressway
  readonly #upgraded = new Set<ClusterNode>()

  constructor(expressway: Expressway) {
    this.#expressway = expressway
  }

  /** Those that still have the former version while others have the new one. */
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

  /** Else no two versions would meet. Nothing has been done to the cluster by then. */
  async #requireOlder(): Promise<void> {
    const { cluster, story } = this.#expressway
    const { version } = cluster.target.upgrade ?? {}
    for (const node of cluster.nodes)
      if ((await systemUnit(this.#expressway, node, 'Version', story.signal)) === version)
        throw new Error(`${node} runs ${version} already: \`upgrade\` has to name a newer package`)
  }

  /** The product takes no older version. */
  async bringBack(): Promise<void> {}

  /** All that peers of two versions have of a whole cluster. */
  async expectInTouch(): Promise<void> {
    const { cluster, story } = this.#expressway
    await expectGreen(this.#expressway, cluster.nodes)
    if (this.behind.length > 0)
      await story.step(
        message('step.peers-of-two-versions-copy-no', 'peers of two versions copy no configuration, and say so'),
        () => this.#expressway.expectAlarms(this.behind, ['20008'], { besides: ['20012', '40055'] }),
      )
  }
}
