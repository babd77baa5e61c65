// Finds a member that is still in the output, but shows a field in another way than the others, or not at all.
import type { Field } from './layout.ts'
import { sayText } from './selection.ts'
import { tidy } from './text/lines.ts'

/** A line that has the label, but was not read as that field: `! Status: down`, or `n3: no route, state=offline`. */
export function hiddenField(label: string, others: Field[], found: Field[]): string | undefined {
  const read = new Set(found.flatMap(({ lines }) => lines))
  const name = RegExp.escape(label)
  const marked = new RegExp(String.raw`^[^\p{L}\p{N}]*${name}[^\p{L}\p{N}]*$`, 'u')
  const inText = new RegExp(String.raw`(?<![\p{L}\p{N}_./-])${name} ?[:=]`, 'u')
  const hides = ({ label: own, value, lines }: Field): boolean =>
    !lines.some(line => read.has(line)) &&
    (marked.test(own) ||
      inText.test(value.text) ||
      (own.endsWith(` ${label}`) && lines.some(line => line.includes(` ${label}=`))))
  const odd = others.find(one => (one.label.includes(label) || one.value.text.includes(label)) && hides(one))
  return odd && `showed "${label}" in another form at ${sayText(odd.label)}: read it with \`extract\`, or add \`count\``
}

/** The sections of some fields, indexed so that a listing can ask about each of its labels. */
export class Outline {
  /** by the path of their parent */
  readonly #sections = new Map<string, Map<string, Set<string>>>()
  /** the lines and headings that may name a member, by its kind */
  readonly #members = new Map<string, { name: string; text: string; under: string[] }[]>()
  /** as they are printed, by their text as a heading */
  readonly #lines = new Map<string, string>()

  /** `text` may have sections without any field. */
  constructor(fields: Field[], text: string) {
    const add = (line: string, under: string[]): void => {
      for (const { kind, name } of membersIn(line))
        this.#members.getOrInsert(kind, []).push({ name, text: line, under })
    }
    for (const { under, label, lines } of fields) {
      for (const [at, heading] of under.entries()) {
        const siblings = this.#sections.getOrInsert(pathOf(under, at), new Map())
        if (!siblings.has(heading)) add(heading, under.slice(0, at))
        siblings.getOrInsert(heading, new Set()).add(label)
      }
      add(lines[0] ?? '', under)
      for (const line of lines) this.#lines.set(tidy(line), line)
    }
    for (const line of text.split('\n')) if (!this.#lines.has(tidy(line))) add(line, [])
  }

  /** The name of a section that is like those of the `found` fields, and has none. */
  sectionWithout(found: Field[]): string | undefined {
    const having = new Set(found.flatMap(({ under }) => under))
    const served = new Set([...having, ...found.flatMap(({ lines }) => lines)].map(squeezed))
    return this.#byLabels(found, served) ?? this.#byName(having, served)
  }

  /** It stands beside one that has the field, and has mostly the same labels. */
  #byLabels(found: Field[], served: Set<string>): string | undefined {
    const steps = found.flatMap(({ under }) => under.map((heading, at) => ({ heading, parent: pathOf(under, at) })))
    for (const [parent, own] of Map.groupBy(steps, step => step.parent)) {
      const siblings = this.#sections.get(parent)!
      const usual = new Set([...new Set(own.map(({ heading }) => heading))].flatMap(one => [...siblings.get(one)!]))
      for (const [heading, labels] of siblings)
        if (2 * labels.intersection(usual).size > labels.size && !served.has(squeezed(heading))) return heading
    }
    return undefined
  }

  #byName(having: Set<string>, served: Set<string>): string | undefined {
    const own = [...having].flatMap(heading =>
      membersIn(this.#lines.get(heading) ?? heading).map(member => ({ ...member, heading })),
    )
    const names = new Set(own.map(({ name }) => name))
    for (const [kind, alike] of Map.groupBy(own, member => member.kind))
      for (const { name, text, under } of this.#members.get(kind) ?? []) {
        // A part of the only such member is not a further one.
        const isPart = alike.every(({ heading }) => under.includes(heading))
        if (!names.has(name) && !isPart && !served.has(squeezed(text))) return name
      }
    return undefined
  }
}

function pathOf(under: string[], length: number): string {
  return under.slice(0, length).join('\n')
}

/** The members of one list have the same kind: `Brick node-#`, `Name:`, or a word before pairs at one depth. */
function membersIn(line: string): { kind: string; name: string }[] {
  const [, indent, lead] = /^(\s+)([^\s:=]+) \p{Ll}[^\s:=]*[:=]\S/u.exec(line) ?? []
  const text = tidy(line.slice(0, longestName)).replace(/^[^\p{L}\p{N}]+/u, '')
  const [, numbered] = /^([^\d:=：]*\d[^\s:=：]*)/u.exec(text) ?? []
  const [, label, value] = /^([^\d:=：]+?) ?[:=：] ?([^\s,;]+)/u.exec(text) ?? []
  return [
    ...(numbered && /\p{L}|^[\d.]+$/u.test(numbered)
      ? [{ kind: numbered.replaceAll(/\d+/g, '#'), name: numbered }]
      : []),
    ...(label ? [{ kind: `${label}:`, name: `${label}: ${value}` }] : []),
    ...(lead ? [{ kind: `${indent}…`, name: lead }] : []),
  ]
}

const longestName = 200

/** A heading has lost the bullet, the spaces and the colon of its line. */
function squeezed(text: string): string {
  return text.replaceAll(/[^\p{L}\p{N}]/gu, '')
}
