// Finds the sections that contain each line of an output.
import { endsWithColon, indentOf, isBlank, isText, joined, undecorated, type Line } from './lines.ts'
import type { Labelled } from './pairs.ts'

export interface Entry {
  /** the number of its line */
  at: number
  line: Line
  labelled: Labelled | undefined
}

/** Deeper sections are not told apart, so that time stays linear. */
const deepest = 24

/** For each line, the headings of its sections, outermost first. */
export function sectionsOf(entries: Entry[]): string[][] {
  const records = recordStarts(entries)
  const names = entries.map(namesOf)
  /** Headings that are drawn as such. Each lasts up to the next that is drawn alike. */
  let drawn: { style: string; text: string }[] = []
  /** the lines that the following ones are indented below */
  let parents: Entry[] = []
  /** the lines that open a block, a record or a list, whose other lines are not indented */
  let openers: Entry[] = []
  return entries.map(entry => {
    const { line, at } = entry
    const [before, after] = [entries[at - 1], entries[at + 1]]
    const style = styleOf(entries, at)
    if (style !== undefined) {
      const same = drawn.findIndex(heading => heading.style === style)
      const outer = same < 0 ? drawn.slice(0, deepest) : drawn.slice(0, same)
      drawn = [...outer, { style, text: undecorated(line.text) }]
      parents = []
      openers = []
      return outer.map(heading => heading.text)
    }
    if (!isText(line)) {
      if (openers.at(-1) !== before || !endsWithColon(before?.line)) openers = []
      return []
    }
    const isHeading = endsWithColon(line) && !isRightAligned(entry, before) && !isRightAligned(entry, after)
    const isReplaced = (opener: Entry): boolean =>
      (records.has(entry) && labelOf(opener) === labelOf(entry)) || (isHeading && endsWithColon(opener.line))
    // By chance, a label may end in the same column as its heading.
    const sibling = before && isText(before.line) && indentOf(before.line) === indentOf(line) ? before : entry
    parents = parents.filter(parent => isInside(entry, parent) || isInside(sibling, parent))
    openers = openers.filter(opener => isInside(entry, opener) || !(isInside(opener, entry) || isReplaced(opener)))
    const around = [...new Set([...parents, ...openers])].toSorted((a, b) => a.at - b.at)
    const isParent = after !== undefined && isText(after.line) && isInside(after, entry)
    const isFirst = !isText(before?.line) || styleOf(entries, at - 1) !== undefined
    if (!isParent && (isFirst || isHeading || records.has(entry)) && openers.length < deepest) openers.push(entry)
    if (parents.length < deepest) parents.push(entry)
    return [...drawn.map(heading => heading.text), ...around.flatMap(section => names[section.at]!)]
  })
}

export const isInside = (entry: Entry, parent: Entry): boolean =>
  indentOf(entry.line) > indentOf(parent.line) && !isRightAligned(entry, parent)

/** How a heading is drawn: in brackets, after `#`, between stars or dashes, or underlined. */
export function styleOf(entries: Entry[], at: number): string | undefined {
  const [before, entry, next] = [entries[at - 1]?.line, entries[at], entries[at + 1]?.line]
  if (!entry || !isText(entry.line)) return undefined
  const marks = /^(?:\[(?=[^\]]+\]$)|#+(?= )|-\[|([-=*─])\1\1(?=.*[-=*─]$)|\+[- ](?=.*\+$))/.exec(
    entry.line.text.trim(),
  )
  if (marks) return marks[0]
  const isUnderlined = next?.isRule && next.words.length === 1 && !/[+|│┼]/.test(next.text)
  // A rule may also follow the last field of a record.
  const isTitle = entry.line.phrases.length === 1 && (isBlank(before) || !entry.labelled?.last.value)
  return isUnderlined && isTitle ? `under ${next.words[0]!.text.charAt(0)}` : undefined
}

/** Labels that end in the same column differ in indentation, but are not inside each other. */
function isRightAligned(entry: Entry, other: Entry | undefined): boolean {
  const [a, b] = [entry.labelled, other?.labelled]
  if (!a?.isPlain || !b?.isPlain || a.labelEnd !== b.labelEnd) return false
  const isPadded = ({ line }: Entry): boolean =>
    !line.words.some(({ end }) => end === a.labelEnd || end === a.labelEnd + 1)
  return indentOf(entry.line) + indentOf(other!.line) > 0 && !isPadded(entry) && !isPadded(other!)
}

const labelOf = ({ labelled }: Entry): string | undefined => labelled?.pairs[0]?.label

/** A line names a section by all its text, and a line of pairs also by its leading word or its first pair. */
function namesOf({ line, labelled }: Entry): string[] {
  const text = joined(line.words)
    .replace(/^[-*•●] /, '')
    .replace(/ ?[:：]$/, '')
  const short = labelled?.lead ?? (labelled?.last === labelled?.pairs[0] ? undefined : labelled?.last.under[0])
  return short === undefined ? [text] : [text, short]
}

/** In a block of records without empty lines between them, the lines with the first label that is repeated. */
function recordStarts(entries: Entry[]): Set<Entry> {
  const starts = new Set<Entry>()
  let block: Entry[] = []
  for (const entry of [...entries, undefined]) {
    if (entry && isText(entry.line)) {
      if (entry.labelled) block.push(entry)
      continue
    }
    for (const level of Map.groupBy(block, ({ line }) => indentOf(line)).values()) {
      const repeated = [...Map.groupBy(level, labelOf).values()].find(same => same.length > 1)
      for (const start of repeated ?? []) starts.add(start)
    }
    block = []
  }
  return starts
}
