// Finds the sections that contain each line of an output.
import { indentOf, isBlank, isText, tidy, undecorated, type Line } from './lines.ts'
import type { Labelled } from './pairs.ts'

export interface Entry {
  line: Line
  labelled: Labelled | undefined
}

/** For each line, the headings of its sections, outermost first. */
export function sectionsOf(entries: Entry[]): string[][] {
  /** Headings that are drawn as such. Each lasts up to the next that is drawn alike. */
  let drawn: { style: string; text: string }[] = []
  /** the lines that the following ones are indented below */
  let parents: Entry[] = []
  /** by indentation, the line that opens a block or a record at that depth */
  let openers: Entry[] = []
  const records = recordStarts(entries)
  return entries.map((entry, at) => {
    const { line } = entry
    const style = styleOf(entries, at)
    if (style !== undefined) {
      const same = drawn.findIndex(heading => heading.style === style)
      const outer = same < 0 ? drawn : drawn.slice(0, same)
      drawn = [...outer, { style, text: undecorated(line.text) }]
      ;[parents, openers] = [[], []]
      return outer.map(heading => heading.text)
    }
    if (!isText(line)) {
      if (!endsWithColon(entries[at - 1]?.line) || openers.at(-1) !== entries[at - 1]) openers = []
      return []
    }
    parents = parents.filter(parent => isInside(entry, parent))
    const isHeading =
      endsWithColon(line) && !sharesSeparator(entry, entries[at - 1]) && !sharesSeparator(entry, entries[at + 1])
    openers = openers.filter(opener => {
      if (isInside(opener, entry)) return false
      const isSibling = !isInside(entry, opener)
      const isRepeated = records.has(entry) && labelOf(opener) === labelOf(entry)
      return !(isSibling && (isRepeated || (isHeading && endsWithColon(opener.line))))
    })
    const around = [...new Set([...parents, ...openers])].toSorted((a, b) => indentOf(a.line) - indentOf(b.line))
    const hasChildren =
      entries[at + 1] !== undefined && isText(entries[at + 1]!.line) && isInside(entries[at + 1]!, entry)
    const isFirst = !isText(entries[at - 1]?.line) || styleOf(entries, at - 1) !== undefined
    if (!hasChildren && (isFirst || isHeading || records.has(entry))) openers.push(entry)
    parents.push(entry)
    return [...drawn.map(heading => heading.text), ...around.flatMap(namesOf)]
  })
}

/** Labels that are aligned on the right differ in indentation, but are not inside each other. */
export const isInside = (entry: Entry, parent: Entry): boolean =>
  indentOf(entry.line) > indentOf(parent.line) && !sharesSeparator(entry, parent)

function sharesSeparator({ labelled: a, line }: Entry, other: Entry | undefined): boolean {
  const b = other?.labelled
  if (!a?.isPlain || !b?.isPlain || a.separatorAt !== b.separatorAt || indentOf(line) + indentOf(other!.line) === 0)
    return false
  const isPadded = ({ text }: Line, at: number): boolean => /\s/.test(text.charAt(at - 1))
  return !isPadded(line, a.separatorAt) && !isPadded(other!.line, b.separatorAt)
}

const endsWithColon = (line: Line | undefined): boolean => /[:：]$/.test(line?.words.at(-1)?.text ?? '')

const labelOf = ({ labelled }: Entry): string | undefined => labelled?.pairs[0]?.label

/** A line names a section by all its text, and a line of pairs also by its leading word. */
function namesOf({ line, labelled }: Entry): string[] {
  const lead = labelled?.pairs.at(-1)?.lead
  const text = tidy(
    line.words
      .slice(0, 100)
      .map(word => word.text)
      .join(' '),
  )
    .replace(/^[-*•●] /, '')
    .replace(/ ?[:：]$/, '')
  return lead === undefined || labelled?.isPlain ? [text] : [text, lead]
}

/** How a heading is drawn: in brackets, after `#`, between stars or dashes, or underlined. */
export function styleOf(entries: Entry[], at: number): string | undefined {
  const [line, next] = [entries[at]?.line, entries[at + 1]?.line]
  if (!isText(line)) return undefined
  const text = line.text.trim()
  const marks = /^(?:\[(?=[^\]]+\]$)|#+(?= )|-\[|([-=*─])\1\1(?=.*[-=*─]$)|\+[- ](?=.*\+$))/.exec(text)?.[0]
  if (marks !== undefined) return marks
  const isUnderlined = next?.isRule && next.words.length === 1 && line.phrases.length === 1 && !/[+|│┼]/.test(next.text)
  const isAlone = isBlank(entries[at - 1]?.line) || entries[at - 1]!.line.isRule || !entries[at]!.labelled?.last.value
  return isUnderlined && isAlone ? `under ${next.text.trim().charAt(0)}` : undefined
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
