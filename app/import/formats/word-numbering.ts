// Computes Word's automatic numbers, which a file does not store, and which are often the ids of its cases.
import { at, byAttribute, isOn, valueAt, within, type Element } from './word-xml.ts'

export class Numbering {
  readonly #lists: Map<string | undefined, Element>
  readonly #definitions: Map<string | undefined, Element>
  /** Lists with the same definition continue each other, unless they restart. */
  readonly #counts = new Map<Element | undefined, (number | undefined)[]>()
  readonly #begun = new Set<Element>()

  constructor(root: Element) {
    this.#lists = byAttribute(within(root, 'num'), 'numId')
    this.#definitions = byAttribute(within(root, 'abstractNum'), 'abstractNumId')
  }

  /** Call it for each paragraph of the document, in order. `isExact` is false if digits replace other numerals. */
  next(listId: string | undefined, depth: number): { label: string; isExact: boolean } | undefined {
    const list = this.#lists.get(listId)
    const definition = this.#definitionOf(list)
    const overrides = byAttribute(within(list, 'lvlOverride'), 'ilvl')
    const levels = byAttribute(within(definition, 'lvl'), 'ilvl')
    const levelAt = (index: number): Element | undefined =>
      at(overrides.get(`${index}`), 'lvl') ?? levels.get(`${index}`)
    const startAt = (index: number): number =>
      Number(valueAt(overrides.get(`${index}`), 'startOverride') ?? valueAt(levelAt(index), 'start') ?? 0)
    const level = levelAt(depth)
    if (!level) return undefined
    const before = this.#counts.get(definition) ?? []
    const restart = at(overrides.get(`${depth}`), 'startOverride')
    const last = restart && !this.#begun.has(restart) ? undefined : before[depth]
    if (restart) this.#begun.add(restart)
    const counts = Array.from({ length: 9 }, (_, index) => {
      if (index < depth) return before[index] ?? startAt(index)
      if (index === depth) return last === undefined ? startAt(depth) : last + 1
      return depth < Number(valueAt(levelAt(index), 'lvlRestart') ?? index) ? undefined : before[index]
    })
    this.#counts.set(definition, counts)
    if (valueAt(level, 'numFmt') === 'bullet') return { label: '•', isExact: true }
    let isExact = true
    const label = (valueAt(level, 'lvlText') ?? '').replace(/%([1-9])/g, (_, digit: string) => {
      const count = counts[Number(digit) - 1] ?? 0
      const [style] = isOn(at(level, 'isLgl')) ? [] : within(levelAt(Number(digit) - 1), 'numFmt')
      const numeral = numeralOf(count, style?.attribs['w:format'] ?? valueAt(style) ?? 'decimal')
      isExact &&= numeral !== undefined
      return numeral ?? String(count)
    })
    return { label, isExact }
  }

  #definitionOf(list: Element | undefined): Element | undefined {
    const own = this.#definitions.get(valueAt(list, 'abstractNumId'))
    const link = valueAt(own, 'numStyleLink')
    return link ? this.#definitions.values().find(other => valueAt(other, 'styleLink') === link) : own
  }
}

const romanOnes = ['', 'I', 'II', 'III', 'IV', 'V', 'VI', 'VII', 'VIII', 'IX']

function numeralOf(count: number, style: string): string | undefined {
  const padded = style === 'decimalZero' ? '01' : /^0+1/.exec(style)?.[0]
  if (padded ?? style === 'decimal') return String(count).padStart(padded?.length ?? 0, '0')
  if (style === 'none') return ''
  if (style.startsWith('lower')) return numeralOf(count, style.replace('lower', 'upper'))?.toLowerCase()
  if (style === 'upperLetter' && count <= 26) return String.fromCodePoint(64 + count)
  return style === 'upperRoman' && count < 40 ? `${'X'.repeat(count / 10)}${romanOnes[count % 10]}` : undefined
}
