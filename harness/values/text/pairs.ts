// Finds the labels and values in one line. The first label has the whole rest, unless the line is clearly just pairs.
import { atBar, atGap, atSeparator, atTightSeparator, type Cut } from './labels.ts'
import { lineOf, tidy, type Line } from './lines.ts'

export interface Pair {
  label: string
  value: string
  /** what comes before it in the line and may name it: the leading word or label, and the first pairs */
  under: string[]
}

export interface Labelled {
  pairs: Pair[]
  /** the pair whose value runs to the end of the line, and may go on in the next */
  last: Pair
  /** the word before the pairs, as in `r0 role:Primary` */
  lead?: string
  /** the terminal columns at which the first label ends, and its value starts */
  labelEnd: number
  valueStart: number
  /** false if only a gap, or a colon inside a word, sets the label off, as it may in any text */
  isPlain: boolean
}

const bullet = /^\s*(?:[-*•●] +)?/
const tightLabel = /(?<=^|[\s,;])(?![\da-f]{1,4}:[\da-f]{0,4}:)(\p{L}[\p{L}\p{N}_.-]{0,80})(?:=|:(?![\s:]|\/\/|$))/giu
const spacedLabel =
  /(?=\p{L})(?<=[^\s:=](?:[,;] |[，；]|\s{2,80}|\t))(\p{L}[\p{L}\p{N}_./-]{0,40}(?: [\p{L}\p{N}_./-]{1,40}){0,4})(?: {0,40}(?::(?=\s|$)|：)| =(?=\s))/gu

export function labelled(line: Line): Labelled | undefined {
  const margin = bullet.exec(line.text)![0]
  const text = line.text.slice(margin.length)
  const plain = atSeparator(text) ?? atBar(line)
  const cut = plain ?? atTightSeparator(text) ?? atGap(text)
  if (!cut) return undefined
  const whole: Pair = { label: tidy(cut.label), value: tidy(cut.value), under: [] }
  const { pairs, lead } = plain
    ? { pairs: afterPlainLabel(cut, whole), lead: undefined }
    : inTightLine(text, cut, whole)
  const endOf = (start: string): number => lineOf(`${margin}${start}.`).words.at(-1)!.end - 1
  return {
    pairs,
    last: pairs.includes(whole) ? whole : pairs.at(-1)!,
    lead,
    labelEnd: endOf(cut.label.replace(/ $/, '')),
    valueStart: endOf(text.slice(0, text.length - cut.value.trimStart().length)),
    isPlain: plain !== undefined,
  }
}

/** As in `Local: Active, Peer: Standby`, or `0: cs:Connected ro:Primary`. */
function afterPlainLabel(cut: Cut, whole: Pair): Pair[] {
  const labels = [...cut.value.matchAll(spacedLabel)].filter(({ index }) => !isInBrackets(cut.value, index))
  if (labels.length === 0) return [whole, ...inValue(cut, whole)]
  const first = { ...whole, value: valueOf(cut.value.slice(0, labels[0]!.index)) }
  const others = pairsAt(labels, cut.value, [`${first.label}: ${first.value}`], ': ')
  // After a comma, a small letter may continue a sentence: `State: ok, but lagging: 5 s`.
  const isLabel = ({ 1: label = '', index }: RegExpExecArray): boolean =>
    /\s\s$|\t$/.test(cut.value.slice(Math.max(0, index - 2), index)) ||
    !/^\p{Ll}/u.test(label) ||
    (/^\p{Ll}/u.test(first.label) && !label.includes(' '))
  const isJustPairs = labels.every(isLabel) && ![first, ...others].some(({ value }) => value.includes(': '))
  return [isJustPairs ? first : whole, ...others]
}

/** As in `role:Primary disk:UpToDate`, `r0 role:Primary`, or `slave0:ip=a,state=online`. */
function inTightLine(text: string, cut: Cut, whole: Pair): Pick<Labelled, 'pairs' | 'lead'> {
  const labels = [...text.matchAll(tightLabel)]
  const isNested = text[cut.label.length] === ':' && /^[\w-]+=/.test(cut.value)
  if (isNested || labels.length === 0 || labels[0]!.index > cut.label.length) {
    return { pairs: [whole, ...inValue(cut, whole)] }
  }
  const lead = tidy(text.slice(0, labels[0]!.index))
  if (lead === '') return { pairs: pairsAt(labels, text, []) }
  // In `Link Status:up`, the first word is a part of the label, and in `link status:up` it may be.
  if (labels.length === 1 && !/^\S+ \p{Ll}[^ ]*$/u.test(whole.label)) return { pairs: [whole] }
  return { pairs: pairsAt(labels, text, [lead]), lead }
}

/** A single such word in a value is more likely an address than a pair. */
function inValue({ value }: Cut, whole: Pair): Pair[] {
  const labels = [...value.matchAll(tightLabel)]
  return labels.length > 1 ? pairsAt(labels, value, [whole.label]) : []
}

/** A value runs up to the next label. The first pair also names the others, with the separator that it has. */
function pairsAt(labels: RegExpExecArray[], text: string, under: string[], separator?: string): Pair[] {
  const pairs = labels.map(({ 0: all, 1: label = '', index }, at) => {
    const end = labels[at + 1]?.index
    const value = text.slice(index + all.length, end)
    return { label, value: end === undefined ? tidy(value) : valueOf(value), under }
  })
  const first = pairs[0]!
  const name = `${first.label}${separator ?? labels[0]![0].at(-1)}${first.value}`
  return pairs.map(pair => (pair === first ? pair : { ...pair, under: [...under, name] }))
}

const valueOf = (text: string): string => tidy(text).replace(/ ?[,;，；]$/, '')

function isInBrackets(text: string, index: number): boolean {
  const before = text.slice(Math.max(0, index - 200), index)
  const last = (signs: string[]): number => Math.max(...signs.map(sign => before.lastIndexOf(sign)))
  return last(['(', '[']) > last([')', ']'])
}
