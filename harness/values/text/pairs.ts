// Finds the labels and values in one line.
import { barredCells, hasBar } from './bordered.ts'
import { hasLetterOrDigit, tidy, widthOf, type Line } from './lines.ts'

export interface Pair {
  label: string
  value: string
  /** the word or label at the start of the line, if the pair is one of those after it */
  lead?: string
}

export interface Labelled {
  pairs: Pair[]
  /** the pair whose value runs to the end of the line, and may go on in the next */
  last: Pair
  /** the terminal columns of the first separator, and of the value after it */
  separatorAt: number
  valueAt: number
  /** false if only a gap, or a colon inside a word, sets the label off, as it may in any text */
  isPlain: boolean
}

const longestLabel = 120
const bullet = /^\s*(?:[-*•●] +)?/
const spacedSeparator = /:(?=\s|$)|：|(?<=\s)[=:]|=(?=\s|$)|\.{3,}(?: ?:)?|(?: \.){3,}(?: ?:)?/
const tightPair = /(?<=^|[\s,;])(\p{L}[\p{L}\p{N}_.-]{0,80})(?:=|:(?![\s:]|\/\/|$))/gu

export function labelled(line: Line): Labelled | undefined {
  const margin = bullet.exec(line.text)![0].length
  const text = line.text.slice(margin).trimEnd()
  const cut = hasBar(line)
    ? ((atSeparator(text.split(/[|│]/)[0]!) && atSeparator(text)) ?? atBar(line, text))
    : (atSeparator(text) ?? atGap(text))
  const spaced = cut?.isPlain && !startsWithPair(cut.label) ? cut : undefined
  const tight = tightPairs(spaced ? spaced.value : text, spaced?.label)
  const whole = spaced ?? atTightSeparator(text) ?? (tight.length > 0 && !cut ? undefined : cut)
  const several = spaced ? spacedPairs(text) : undefined
  const first = whole && { label: tidy(whole.label), value: tidy(whole.value) }
  const isJustPairs =
    several?.isClear ??
    (!spaced &&
      tight.length > 0 &&
      (tight[0]!.lead === undefined || (/\d/.test(tight[0]!.lead) && first?.label !== tight[0]!.lead)))
  const inner = several ? several.pairs.slice(several.isClear ? 0 : 1) : tight
  const pairs = first && !isJustPairs ? [first, ...inner] : inner
  if (pairs.length === 0) return undefined
  const columnAt = (index: number): number => widthOf(line.text.slice(0, margin + index).replaceAll('\t', '        '))
  return {
    pairs,
    last: first && !isJustPairs ? first : pairs.at(-1)!,
    separatorAt: columnAt(whole?.label.length ?? 0),
    valueAt: columnAt(text.length - (whole?.value.trimStart().length ?? 0)),
    isPlain: spaced !== undefined,
  }
}

interface Cut {
  label: string
  value: string
  isPlain: boolean
}

function cutAt(text: string, separator: RegExp, isPlain: boolean): Cut | undefined {
  const found = separator.exec(text.slice(0, longestLabel + 200))
  if (!found) return undefined
  const label = text.slice(0, found.index)
  const isLabel = hasLetterOrDigit(label) && label.trimEnd().length <= longestLabel && !/\S\s{2,}\S|\t *\S/.test(label)
  return isLabel ? { label, value: text.slice(found.index + found[0].length), isPlain } : undefined
}

const atSeparator = (text: string): Cut | undefined => cutAt(text, spacedSeparator, true)

const atGap = (text: string): Cut | undefined => cutAt(text, /\t| {2}/, false)

/** As in `role:master`. The colons of a time, an address or a URL are none. */
function atTightSeparator(text: string): Cut | undefined {
  const cut = cutAt(text, /[:=]/, false)
  const isValue =
    /^[\da-f]{0,4}:[\da-f]{0,4}:|^\S*:\/\//i.test(text.slice(0, 200)) || /(?:^|\s)[\d.]+$/.test(cut?.label ?? '')
  return isValue ? undefined : cut
}

function atBar(line: Line, text: string): Cut | undefined {
  const [label = '', value, ...more] = barredCells(line)
  if (value === undefined || more.length > 0) return hasBar({ ...line, text: text.charAt(0) }) ? undefined : atGap(text)
  return hasLetterOrDigit(label) ? { label: label.replace(/:$/, ''), value, isPlain: true } : undefined
}

/** In `error:no route: timeout`, the label ends at the first colon. */
const startsWithPair = (label: string): boolean => /^[\p{L}\p{N}_.-]+(?:=|:(?![:\d]))\S/u.test(label)

/** As in `r0 role:Primary disk:UpToDate` or `slave0:ip=a,state=online`. A value runs up to the next label. */
function tightPairs(text: string, label: string | undefined): Pair[] {
  const outer = label === undefined ? /^([^\s:=]+):(?=[\w-]+=)/.exec(text) : null
  const rest = text.slice(outer?.[0].length).trim()
  const found = [...rest.matchAll(tightPair)].filter(
    ({ index }) => !/^[\da-f]{1,4}:[\da-f]{0,4}:/i.test(rest.slice(index, index + 12)),
  )
  const before = tidy(rest.slice(0, found[0]?.index))
  const lead = label?.trim() ?? outer?.[1] ?? (before === '' ? undefined : before)
  // One such word in a value, or after a capital letter, is more likely an address or the end of a longer label.
  if (found.length === 1 && (label !== undefined || (before !== '' && !/^\S+ \p{Ll}/u.test(rest)))) return []
  return found.map(({ 0: all, 1: name, index }, at) => ({
    label: name!,
    value: tidy(rest.slice(index + all.length, found[at + 1]?.index)).replace(
      at + 1 < found.length ? /[,;]$/ : /$^/,
      '',
    ),
    ...(lead === undefined ? {} : { lead }),
  }))
}

/** As in `Local: Active, Peer: Standby`. They are clearly just pairs if all labels are written alike. */
function spacedPairs(text: string): { pairs: Pair[]; isClear: boolean } | undefined {
  const pairs: Pair[] = []
  const label =
    /(?<=[^\s:=][,;] |[，；]|[^\s:=]\s{2,40}|[^\s:=]\t)([\p{L}][\p{L}\p{N}_./-]{0,40}(?: [\p{L}\p{N}_./-]{1,40}){0,4})(?:\s{0,40}(?::(?=\s|$)|：)| =(?=\s))/gu
  const first = atSeparator(text)
  if (!first) return undefined
  const found = [...first.value.matchAll(label)].filter(({ index }) => !isInBrackets(first.value, index))
  if (found.length === 0) return undefined
  const valueOf = (from: number, to: number | undefined): string =>
    tidy(first.value.slice(from, to)).replace(to === undefined ? /$^/ : /[,;，；]$/, '')
  pairs.push({ label: tidy(first.label), value: valueOf(0, found[0]!.index) })
  for (const [at, { 0: all, 1: name, index }] of found.entries())
    pairs.push({ label: name!, value: valueOf(index + all.length, found[at + 1]?.index) })
  const isClear =
    !pairs.some(({ value }) => value.includes(': ')) &&
    found.every(({ 1: name, index }) => {
      const isAfterGap = /\s\s$|\t$/.test(first.value.slice(Math.max(0, index - 2), index))
      return isAfterGap || !/^\p{Ll}/u.test(name!) || (/^\p{Ll}/u.test(pairs[0]!.label) && !name!.includes(' '))
    })
  return { pairs: isClear ? pairs : pairs.map(pair => ({ ...pair, lead: pairs[0]!.label })), isClear }
}

function isInBrackets(text: string, index: number): boolean {
  const before = text.slice(Math.max(0, index - 200), index)
  return (
    Math.max(before.lastIndexOf('('), before.lastIndexOf('[')) >
    Math.max(before.lastIndexOf(')'), before.lastIndexOf(']'))
  )
}
