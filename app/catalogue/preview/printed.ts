// Remembers what the dry run of a suite has printed, so that a later scenario can refer to it.
import { shownOnce, type ShownScripts } from '../shown-once.ts'

export class Printed {
  /** names the scenario that is being printed */
  place = ''
  readonly #places = new Map<string, string>()
  readonly #scripts: ShownScripts = new Map()
  readonly #isSuite: boolean

  /** A single scenario is printed in full, except for its scripts. */
  constructor({ isSuite }: { isSuite: boolean }) {
    this.#isSuite = isSuite
  }

  /** `as above` or `as in any/switchover` if the same was printed before. Otherwise it counts as printed now. */
  before(what: unknown): string | undefined {
    if (!this.#isSuite) return undefined
    const key = JSON.stringify(what)
    const first = this.#places.get(key)
    if (first !== undefined) return first === this.place ? 'as above' : `as in ${first}`
    this.#places.set(key, this.place)
    return undefined
  }

  script(command: string): string {
    return shownOnce(command, this.place, this.#scripts)
  }
}
