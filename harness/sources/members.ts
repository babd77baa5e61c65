// The healthy cluster is the reference: after the recovery, a check must select the same members as before the fault.
import type { TargetNode } from '../target/target.ts'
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
  /** the words of those outputs and names */
  words: Set<string>
}

/**
 * A failover gives each role to another node, so a member may give way to a node, or to another one that the healthy
 * cluster showed. A duplicate or a stranger does not replace it.
 */
export class Members {
  readonly #references = new Map<string, Reference>()
  /** finds a node's name or address, also in `slot_db_1` or `db-1.example.com:5432` */
  readonly #node: RegExp

  constructor(nodes: readonly Pick<TargetNode, 'name' | 'addresses'>[]) {
    const names = nodes.flatMap(({ name, addresses }) => [name.replace(/\.\D.*/, ''), ...Object.values(addresses)])
    const patterns = names.map(name => name.split(/[-_]/).map(RegExp.escape).join('[-_]?'))
    this.#node = new RegExp(`(?<![a-z\\d])(?:${patterns.join('|')})(?![a-z\\d])`, 'i')
  }

  /** Give it only answers from a time without an active fault, and the number of `faults` so far. */
  remember(source: NamedCheck, answers: Answer[], faults: number): void {
    if (!keepsMembers(source) || !answers.every(({ answer }) => answer)) return
    const reference = this.#references.getOrInsert(keyOf(source), { faults, members: new Map(), words: new Set() })
    if (reference.faults !== faults) return
    for (const one of answers) {
      const members = membersIn(source, one)
      reference.members.set(one.where, members)
      for (const word of wordsIn([one.output.text, ...members].join('\n'))) reference.words.add(word)
    }
  }

  /** Rejects each good answer that lacks a member that the same read had before one of the `faults`. */
  required(source: NamedCheck, answers: Answer[], faults: number): Answer[] {
    const reference = this.#references.get(keyOf(source))
    if (!reference || reference.faults === faults || !keepsMembers(source)) return answers
    if (!answers.every(({ answer }) => answer)) return answers
    // A primary may list more than a standby does, so each list is compared with that of the same rank.
    const before = [...reference.members.values()].toSorted((a, b) => a.length - b.length)
    const now = answers.map(one => membersIn(source, one))
    const ranked = now.toSorted((a, b) => a.length - b.length)
    return answers.map((one, at) => {
      const members = now[at]!
      const earlier = before[now.length > before.length ? 0 : ranked.indexOf(members)] ?? []
      // With a `count`, the step itself says how many there must be.
      const wanted = source.count === undefined ? earlier : earlier.slice(0, members.length)
      const known = new Set(members.filter(member => this.#isKnown(member, reference.words)))
      const areFewer = members.length < wanted.length
      if (!areFewer && known.size >= new Set(wanted).size) return one
      const problem =
        `showed ${sayMembers(members)}, but before the fault the check selected ${sayMembers(earlier)}. ` +
        `If they may vary, set \`count: at least ${onlyExcludes(source) ? 0 : 1}\``
      // Any name but a node's may be that of a session or process, which is new after a restart.
      const isLost = areFewer || earlier.some(member => !members.includes(member) && this.#node.test(member))
      // A list of which only bad values are named may be one of alarms, which come and go.
      return { ...one, answer: isLost && !onlyExcludes(source) ? false : null, problem }
    })
  }

  #isKnown(member: string, words: Set<string>): boolean {
    const parts = member.split(/[\s,=]+/)
    return parts.every(part => this.#node.test(part) || wordsIn(part).every(word => words.has(word)))
  }
}

/** Whether it judges each value, and has no `count` that lets their number vary. */
export function keepsMembers(source: NamedCheck): boolean {
  const judgesEach = hasComparison(source) || (source.extract !== undefined && source.expect !== undefined)
  return judgesEach && /^(?:exactly )?\d+$/.test(source.count ?? '0')
}

function keyOf({ on: _on, when: _when, count: _count, timeout: _timeout, ...read }: NamedCheck): string {
  return JSON.stringify(read)
}

function membersIn(source: NamedCheck, { exact, output, place }: Answer): string[] {
  const { values } = exact ?? selectionOf(source, output, place)
  // A position in a list is no name.
  const places = values.map(value => value.place.replaceAll(/\[\d+\]/g, '[*]'))
  // One cell may have several colours or titles.
  return source.attribute ? [...new Set(places)] : places
}

function wordsIn(text: string): string[] {
  return text.match(/\d+(?:\.\d+){3}|[\p{L}\p{N}_-]+/gu) ?? []
}

function sayMembers(names: string[]): string {
  const areNamed = names.length > 0 && new Set(names).size === names.length && !names.includes('')
  return `${names.length} ${names.length === 1 ? 'value' : 'values'}${areNamed ? ` (${sayNames(names)})` : ''}`
}
