// Reads the labelled fields of an output, each with all of its value, also if that goes on in further lines.
import type { Cell, Field } from '../layout.ts'
import { hasLetterOrDigit, indentOf, isBlank, isText, joined, tidy, type Line } from './lines.ts'
import { labelled } from './pairs.ts'
import { isFooter } from './rows.ts'
import { isInside, sectionsOf, styleOf, type Entry } from './sections.ts'

/** Up to this far in, a labelled line may be below a value just because it is indented. */
const deepestIndent = 8

export function fieldsIn(lines: Line[]): Field[] {
  const entries = lines.map((line, at): Entry => ({ at, line, labelled: isText(line) ? labelled(line) : undefined }))
  const sections = sectionsOf(entries)
  let taken = 0
  return entries.flatMap(entry => {
    const { at, line, labelled } = entry
    const isFurther = at < taken
    // In the further line of a value, a colon inside a word or a gap is only a part of it.
    if (!labelled || (isFurther && !labelled.isPlain && labelled.pairs.length === 1)) return []
    let end = at + 1
    while (!isFurther && continues(entries, entry, end)) end++
    taken = Math.max(taken, end)
    const further = lines.slice(at + 1, end)
    return labelled.pairs.map(pair => {
      const isLast = pair === labelled.last
      return {
        label: pair.label,
        ...(labelled.lead !== undefined && { longLabel: `${labelled.lead} ${pair.label}` }),
        value: isLast ? wholeValue(entries, entry, further) : { text: pair.value },
        under: [...sections[at]!, ...pair.under],
        lines: [line, ...(isLast ? further : [])].map(({ text }) => text),
      }
    })
  })
}

/** Whether the line `at` has more of a field's value. */
function continues(entries: Entry[], field: Entry, at: number): boolean {
  const [entry, next] = [entries[at], entries[at + 1]]
  if (!entry || !isText(entry.line) || styleOf(entries, at) !== undefined) return false
  const { isPlain, valueStart, last } = field.labelled!
  if (/^\s*(?:[|│]\s+)?[|│]/.test(entry.line.text) && !entry.labelled) return isUnlabelledCell(entry.line, field.line)
  const isBelowValue = last.value !== '' && indentOf(entry.line) === valueStart
  if (entry.labelled?.isPlain)
    return isBelowValue && valueStart - indentOf(field.line) > deepestIndent - 1 && isInside(entry, field)
  if (isPlain && entries[at - 1]!.line.words.at(-1)!.text.endsWith(',')) return hasLetterOrDigit(entry.line.text)
  if (!isInside(entry, field)) return false
  return isBelowValue || (!entry.labelled && !(next?.labelled && isInside(next, entry)))
}

/** In a list with bars, a further line has an empty first cell. */
const isUnlabelledCell = (line: Line, field: Line): boolean =>
  /[|│]/.test(field.text) && /^(?:\s*[|│])?\s+[|│]/.test(line.text)

function wholeValue(entries: Entry[], field: Entry, further: Line[]): Cell {
  const { last, valueStart } = field.labelled!
  if (further.length === 0) {
    const isHeading = last.value === '' && mayBeHeading(entries, field)
    // A final comma only sets a field off from the next.
    const text = last.value.replace(/,$/, '')
    return isHeading ? { text, doubt: 'is empty, and may be the heading of the lines below it' } : { text }
  }
  const isBarred = isUnlabelledCell(further[0]!, field.line)
  const text = tidy(
    [last.value, ...further.map(line => (isBarred ? line.text.replaceAll(/[|│]/g, ' ') : line.text))].join(' '),
  )
  const isClear = last.value === '' || last.value.endsWith(',') || further.every(line => indentOf(line) === valueStart)
  return isClear && !isBarred ? { text } : { text, doubt: 'has a further line, which may not belong to it' }
}

/** What follows is indented, has a bullet of its own, or has no label. */
function mayBeHeading(entries: Entry[], field: Entry): boolean {
  const isApart = isBlank(entries[field.at + 1]?.line)
  const next = entries[field.at + (isApart ? 2 : 1)]
  if (!next || !isText(next.line) || styleOf(entries, next.at) !== undefined) return false
  if (isInside(next, field)) return true
  const hasBullet = ({ line }: Entry): boolean => /^[-*•●]$/.test(line.words[0]!.text)
  const isOther = next.labelled ? hasBullet(next) && !hasBullet(field) : !isFooter(joined(next.line.words), Infinity)
  return !isApart && isOther && indentOf(next.line) === indentOf(field.line)
}
