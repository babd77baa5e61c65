// The assertions of a scenario on an active-active cluster, where one node stands in for the primary.
import type { ClusterNode } from '../../../cluster.ts'
import { message } from '../../../message.ts'
import { GenericDriver, type Which } from '../expectations.ts'
import { closedEverywhere } from '../health.ts'
import { storedId } from '../../../history/stored-ids.ts'

export class ActiveActive extends GenericDriver {
  #turn = 0
  #picked: ClusterNode | undefined
  /** the node that was picked last, until the others have had the time to notice its loss */
  #unnoticed: ClusterNode | undefined

  /** The same node until the cluster has recovered, then the next one, so that repeated faults reach every node. */
  override async primary(which?: Which): Promise<ClusterNode> {
    const { among } = this.meaningOf(which)
    if (!this.#picked || !among.includes(this.#picked)) this.#picked = among[this.#turn++ % among.length]
    if (!this.#picked) throw new Error('none of these nodes can serve: a witness only votes')
    this.#unnoticed = this.#picked
    return this.#picked
  }

  override async expectHealthy(): Promise<void> {
    await super.expectHealthy()
    this.#picked = undefined
  }

  /** Each of the nodes must serve, except the one that was picked for a fault. */
  protected override async expectServedBy(by: ClusterNode[]): Promise<void> {
    const others = by.filter(node => node !== this.#picked)
    const serving = others.length > 0 ? others : by
    // The other nodes serve already. They may still lose their quorum when they notice the fault.
    if (this.#unnoticed && !by.includes(this.#unnoticed)) {
      this.#unnoticed = undefined
      await this.story.pause(
        message('step.others-notice', 'give the other nodes {time} to notice', { time: this.detectionTime }),
        this.detectionTime,
      )
    }
    const within = this.timeouts[serving.some(({ name }) => this.isRejoining?.(name)) ? 'rejoined' : 'held']
    if (this.cluster.target.onNodes.holds !== undefined)
      await this.story.expect(message('step.nodes-accept-writes', 'the nodes accept writes'), {
        check: storedId('check', 'primary-takes-over'),
        expected: serving.join(' and '),
        within,
        every: '500ms',
        look: async signal => {
          const { holding, explained } = await this.holding(serving, signal)
          const satisfied = holding.length === serving.length
          return { value: holding, satisfied, observed: explained(holding.join(' and ') || 'no node') }
        },
      })
    await this.expectAnswers(async () => {
      const closed = await Promise.all(
        serving.map(node => closedEverywhere(this.cluster.target, [node], this.cluster.access)),
      )
      return [...new Set(closed.flat())]
    }, within)
  }
}
