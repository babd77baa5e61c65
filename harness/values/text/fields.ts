// Reads the labelled fields of an output, each with all of its value, also if that goes on in further lines.
import type { Cell, Field } from '../layout.ts'
import { indentOf, isText, tidy, type Line } from './lines.ts'
import { labelled } from './pairs.ts'
import { isInside, sectionsOf, styleOf, type Entry } from './sections.ts'

export function fieldsIn(lines: Line[]): Field[] {
  const entries = lines.map((line): Entry => ({ line, labelled: isText(line) ? labelled(line) : undefined }))
  const sections = sectionsOf(entries)
  const fields: Field[] = []
  for (let at = 0; at < entries.length; at++) {
    const { line, labelled } = entries[at]!
    if (!labelled) continue
    const under = sections[at]!
    let end = at + 1
    while (continues(entries, at, end)) end++
    const further = entries.slice(at + 1, end).map(entry => entry.line)
    for (const pair of labelled.pairs) {
      const isLast = pair === labelled.last
      fields.push({
        label: pair.label,
        value: isLast ? wholeValue(entries[at]!, further, entries[end]) : { text: pair.value },
        under: pair.lead === undefined ? under : [...under, pair.lead],
        lines: [line, ...(isLast ? further : [])].map(({ text }) => text),
      })
    }
    at = end - 1
  }
  return fields
}

/** Whether a line is more of the value of the field in the line `at`. */
function continues(entries: Entry[], at: number, index: number): boolean {
  const [field, entry, next] = [entries[at]!, entries[index], entries[index + 1]]
  if (!entry || !isText(entry.line) || styleOf(entries, index) !== undefined) return false
  if (/^\s*[|│]\s+[|│]/.test(entry.line.text)) return /^\s*[|│]/.test(field.line.text)
  if (entry.labelled?.isPlain) return false
  const { isPlain, valueAt, last } = field.labelled!
  if (isPlain && entries[index - 1]!.line.text.trimEnd().endsWith(',')) return true
  if (!isInside(entry, field)) return false
  if (last.value !== '' && indentOf(entry.line) === valueAt) return true
  return !entry.labelled && !(next?.labelled && isInside(next, entry))
}

function wholeValue(field: Entry, further: Line[], next: Entry | undefined): Cell {
  const { last, valueAt } = field.labelled!
  const text = tidy([last.value, ...further.map(line => line.text.replaceAll(/[|│]/g, ' '))].join(' '))
  if (text === '' && next && isText(next.line) && isInside(next, field)) {
    return { text, doubt: 'is empty, and may be the heading of the lines below it' }
  }
  const isClear = last.value === '' || last.value.endsWith(',') || further.every(line => indentOf(line) === valueAt)
  return isClear ? { text } : { text, doubt: 'has a further line, which may not belong to it' }
}
