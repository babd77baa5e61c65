// Switches a defect on and off as the cluster goes through its phases, and records when it really occurred.
import { defects, type Defect, type Symptom } from './defects.ts'
import { phaseOf, type Episode } from './episode.ts'
import type { Membership } from './membership.ts'
import type { ModelNode } from './node.ts'

/** A time in which the cluster was in the defect's phase, and had a node that could have it. */
export interface Opportunity {
  episode: Episode
  node: ModelNode
  from: number
  /** The primary had a fault, and kept its role. */
  isLeaderHarmed: boolean
  /** How long the symptom showed while Haywire's clients ran. Undefined if it never began. */
  shownMs?: number
}

export class PlantedDefect {
  readonly opportunities: Opportunity[] = []
  readonly #defect: Defect | undefined
  #current: Opportunity | undefined
  #symptom: Symptom | undefined

  constructor(defect: Defect | undefined) {
    this.#defect = defect
  }

  /** Without a node: whether any node has the symptom. */
  shows(symptom: Symptom, node?: ModelNode): boolean {
    return this.#symptom === symptom && (node === undefined || node === this.#current?.node)
  }

  /** Returns the node on which the symptom has just begun, if any. */
  step(membership: Membership, episode: Episode | undefined): ModelNode | undefined {
    this.#symptom = undefined
    this.#current = this.#defect && episode && this.#opportunity(this.#defect, membership, episode)
    if (!this.#defect || !this.#current) return undefined
    const { kind, afterMs, lengthMs = Infinity } = this.#defect
    const shownMs = membership.now - this.#current.from - afterMs
    if (shownMs < 0) return undefined
    const begins = this.#current.shownMs === undefined
    this.#current.shownMs = Math.min(shownMs, lengthMs)
    if (shownMs < lengthMs) this.#symptom = defects[kind].symptom
    return begins ? this.#current.node : undefined
  }

  #opportunity(defect: Defect, membership: Membership, episode: Episode): Opportunity | undefined {
    const { kind, phase, node: choice = 0, turn = episode.turn } = defect
    if (turn !== episode.turn || phase !== phaseOf(membership)) return undefined
    const subjects = defects[kind].on(membership, episode)
    if (this.#current?.episode === episode && subjects.includes(this.#current.node)) return this.#current
    const node = subjects[choice % subjects.length]
    const last = this.opportunities.at(-1)
    if (!node || (last?.episode === episode && last.shownMs !== undefined)) return undefined
    const opportunity = { episode, node, from: membership.now, isLeaderHarmed: episode.harmed.has(membership.leader) }
    this.opportunities.push(opportunity)
    return opportunity
  }
}
