// The healthy cluster is the reference: after the recovery, a check must select as many values as before the fault.
import { hasComparison, onlyExcludes } from '../values/exact-read.ts'
import { sayNames } from '../values/selection.ts'
import { selectionOf } from './exact.ts'
import type { NamedCheck } from './keys.ts'
import type { Answer } from './note.ts'

interface Reference {
  /** how many faults had begun when it was read */
  faults: number
  /** the names of the values, by the node that showed them */
  members: Map<string, string[]>
}

/** Numbers are compared, and not names, because a failover gives each role to another node. */
export class Members {
  readonly #references = new Map<string, Reference>()

  /** Give it only answers from a time without an active fault, and the number of `faults` so far. */
  remember(source: NamedCheck, answers: Answer[], faults: number): void {
    if (!judgesEachValue(source) || !answers.every(({ answer }) => answer)) return
    const reference = this.#references.getOrInsert(keyOf(source), { faults, members: new Map() })
    if (reference.faults === faults) for (const one of answers) reference.members.set(one.where, membersIn(source, one))
  }

  /** Rejects each good answer that has fewer values than the same read had before one of the `faults`. */
  required(source: NamedCheck, answers: Answer[], faults: number): Answer[] {
    const reference = this.#references.get(keyOf(source))
    if (!reference || reference.faults === faults || source.count !== undefined) return answers
    if (!answers.every(({ answer }) => answer)) return answers
    // A primary may list more than a standby does, so each list is compared with that of the same rank.
    const before = [...reference.members.values()].toSorted((a, b) => a.length - b.length)
    const now = answers.map(one => membersIn(source, one))
    const ranked = now.toSorted((a, b) => a.length - b.length)
    return answers.map((one, at) => {
      const members = now[at]!
      const earlier = before[now.length > before.length ? 0 : ranked.indexOf(members)] ?? []
      if (members.length >= earlier.length) return one
      const problem =
        `showed ${sayMembers(members)}, but before the fault the check selected ${sayMembers(earlier)}. ` +
        `If the number may vary, add \`count: at least ${onlyExcludes(source) ? 0 : 1}\``
      // A list of which only bad values are named may be one of alarms, which come and go.
      return { ...one, answer: onlyExcludes(source) ? null : false, problem }
    })
  }
}

export function judgesEachValue(source: NamedCheck): boolean {
  return hasComparison(source) || (source.extract !== undefined && source.expect !== undefined)
}

function keyOf({ on: _on, when: _when, count: _count, timeout: _timeout, ...read }: NamedCheck): string {
  return JSON.stringify(read)
}

function membersIn(source: NamedCheck, { exact, output, place }: Answer): string[] {
  const places = (exact ?? selectionOf(source, output, place)).values.map(value => value.place)
  // One cell may have several colours or titles.
  return source.attribute ? [...new Set(places)] : places
}

function sayMembers(names: string[]): string {
  const areNamed = names.length > 0 && new Set(names).size === names.length && !names.includes('')
  return `${names.length} ${names.length === 1 ? 'value' : 'values'}${areNamed ? ` (${sayNames(names)})` : ''}`
}
