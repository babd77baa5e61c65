// Adds up the findings of a campaign.
import type { Finding } from '../truth/properties.ts'

export interface Examined extends Finding {
  seed: number
  scenarios: string[]
  hasDefect: boolean
  /** of all threads of the process */
  cpuMs: number
  memoryMb: number
}

export class Tally {
  readonly #correct: Finding['outcome'][] = []
  readonly #defective: Finding['outcome'][] = []
  #runs = 0
  #cpuMs = 0
  #memoryMb = 0

  add({ outcome, hasDefect, runs, cpuMs, memoryMb }: Examined): void {
    const outcomes = hasDefect ? this.#defective : this.#correct
    outcomes.push(outcome)
    this.#runs += runs
    this.#cpuMs += cpuMs
    this.#memoryMb = Math.max(this.#memoryMb, memoryMb)
  }

  get seeds(): number {
    return this.#correct.length + this.#defective.length
  }

  get wrong(): number {
    return this.#count('wrong')
  }

  lines(): string[] {
    return [
      `Seeds: ${this.seeds} (${this.#count('skipped')} skipped). Runs, including stricter repeats: ${this.#runs}`,
      `Wrong verdicts: ${this.wrong}`,
      `Inconclusive without a defect: ${this.#share('inconclusive', this.#correct)}`,
      `Inconclusive with a defect: ${this.#share('inconclusive', this.#defective)}`,
      `Defects that did not occur: ${this.#share('defect-did-not-occur', this.#defective)}`,
      `Defects that Haywire does not claim to find: ${this.#share('not-claimed', this.#defective)}`,
      `Runs a minute on one core: ${Math.round((60_000 * this.#runs) / this.#cpuMs)}`,
      `Peak memory of a process: ${Math.round(this.#memoryMb)} MB`,
    ]
  }

  #count(wanted: Finding['outcome'], among = [...this.#correct, ...this.#defective]): number {
    return among.filter(outcome => outcome === wanted).length
  }

  #share(wanted: Finding['outcome'], among: Finding['outcome'][]): string {
    const [count, ran] = [this.#count(wanted, among), among.length - this.#count('skipped', among)]
    return `${count} of ${ran} (${((100 * count) / Math.max(1, ran)).toFixed(1)}%)`
  }
}
