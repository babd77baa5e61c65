// One machine of the model cluster, and what the faults have done to it.

/**
 * - `frozen` stops the whole machine, and `hung` only its service.
 * - `isolated` cuts every network. A `partitioned` node is still reached by clients and SSH.
 * - `stopped` is graceful, so the primary hands over. `killed` is not.
 * - `blip` is one link flap, and `impaired` is any other fault that the cluster rides out.
 */
export type Harm =
  | 'off'
  | 'frozen'
  | 'isolated'
  | 'partitioned'
  | 'stopped'
  | 'killed'
  | 'hung'
  | 'disk-failed'
  | 'blip'
  | 'impaired'

export class ModelNode {
  readonly name: string
  readonly isWitness: boolean
  /** A partition without `peers` cuts the node from all others. */
  harms: { harm: Harm; peers?: string[] | undefined }[] = []
  boot: { count: number; at: number }
  isBooting = false
  isEmpty = false
  /** It works, and has a quorum if the cluster needs one. */
  isMember = true
  /** when `isMember` last changed */
  changedAt = -Infinity
  /** It is a member that has caught up. */
  hasJoined = true
  /** A fault took it out of the cluster, and it has yet to catch up. */
  wasAway = false
  /** when it restarts its service in order to rejoin */
  restartsAt: number | undefined

  constructor({ name, role }: { name: string; role?: 'witness' }, bootedAt: number) {
    this.name = name
    this.isWitness = role === 'witness'
    this.boot = { count: 0, at: bootedAt }
  }

  has(...harms: Harm[]): boolean {
    return this.harms.some(({ harm }) => harms.includes(harm))
  }

  get isUp(): boolean {
    return !this.isBooting && !this.has('off', 'frozen')
  }

  get runsService(): boolean {
    return !this.isBooting && !this.has('off', 'stopped', 'killed')
  }

  get hangs(): boolean {
    return this.has('frozen', 'hung')
  }

  get works(): boolean {
    return this.runsService && !this.hangs && !this.has('disk-failed')
  }

  reaches(other: ModelNode): boolean {
    return other === this || (!this.#blocks(other) && !other.#blocks(this))
  }

  #blocks({ name }: ModelNode): boolean {
    return this.harms.some(
      ({ harm, peers }) => harm === 'isolated' || (harm === 'partitioned' && (peers?.includes(name) ?? true)),
    )
  }
}
