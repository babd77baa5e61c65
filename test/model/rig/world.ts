// The state that all parts of a simulated run share.
import type { Case } from '../case.ts'
import { ModelCluster } from '../cluster/cluster.ts'
import { VirtualClock } from './virtual-clock.ts'

export class World {
  readonly clock = new VirtualClock()
  readonly cluster: ModelCluster
  readonly noise: Case['noise']
  /** the nodes that run the new version */
  readonly upgraded = new Set<string>()
  /** the nodes with a flight record, each with the boot in which its recorder was started */
  readonly recorders = new Map<string, number>()
  /** what the steps of a plan have added, such as accounts or settings */
  readonly items: Set<string>
  /** the modelled faults that are in force, by lease and node */
  readonly faults = new Map<string, string>()
  readonly #unmodelled = Promise.withResolvers<never>()
  /** rejects when Haywire does something that the model does not know */
  readonly failed = this.#unmodelled.promise

  constructor(given: Case) {
    this.cluster = new ModelCluster(given, this.clock.now)
    this.noise = given.noise
    this.items = new Set(given.items)
  }

  /** Also ends the run, because Haywire would catch the error and take it for a node's. */
  unmodelled(what: string): never {
    const error = new Error(`the model does not know ${what}`)
    this.#unmodelled.reject(error)
    throw error
  }

  /** What Haywire has done to the nodes and not undone. */
  changes(): string[] {
    return [
      ...this.cluster.harms(),
      ...this.faults.values(),
      ...Array.from(this.upgraded, node => `${node} upgraded`),
      ...Array.from(this.recorders.keys(), node => `${node} flight record`),
    ]
  }
}
