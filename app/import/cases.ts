// Makes the cases of a plan from a document's entries, and names all that it leaves out or has to supply.
import { oneLine } from '../../reports/redact.ts'
import type { Case } from '../catalogue/test-plan/schema.ts'
import { isStepNumber, type Column } from './columns.ts'
import type { CaseEntries, Entry, Reading } from './entries.ts'
import { fields, isHeading } from './headings.ts'
import type { Ledger } from './ledger.ts'
import { stepsOf, textIn } from './steps.ts'
import { NotImportable, quoted, textOf, type Cell, type Note, type Row } from './table.ts'

export function casesOf(found: CaseEntries[], { note, ledger, unused }: Reading): Case[] {
  const ids = new Ids(
    found.map(([first]) => first),
    unused,
    note,
  )
  return found.flatMap((entries, index) => {
    const [first] = entries
    const shown = shownOf(entries, ledger, note)
    if (shown.length === 0) return []
    for (const entry of new Set([first, ...shown])) inspect(entry, note)
    ledger.claim('inCases', rowsOf(shown.filter(hasText)))
    if (!first.omitted && (textOf(first.id) || textOf(first.title))) ledger.claim('inCases', first.rows)
    const id = ids.of(index, first.place)
    const { steps, expected } = stepsOf(shown)
    const [firstLine = id] = (steps[0]?.manual ?? steps[0]?.task)?.split('\n') ?? []
    const title = oneLine(textOf(first.title)) || firstLine
    if (textOf(first.title) === '') note('Cases without a title are named after their first step', id)
    if (!steps.some(({ manual }) => manual)) {
      note('Cases without an expected result ask for pass or fail at their last step', id)
      steps.push({ manual: steps.pop()?.task ?? title })
    }
    const preconditions = [...new Set(shown.flatMap(entry => textIn([entry], 'preconditions') || []))].join('\n')
    const needsNothing = /^(?:none|无|aucune?|néant|nessun[ao])?[.。]?$/i.test(preconditions)
    return { id, title, ...(!needsNothing && { preconditions }), ...(expected && { expected }), byHand: true, steps }
  })
}

function shownOf(entries: CaseEntries, ledger: Ledger, note: Note): Entry[] {
  const [{ id, title }] = entries
  const struck = entries.filter(entry => isStruck(entry.steps?.length ? entry.steps : entry.expected))
  // In an export, the name of a case and its first step are two entries of one row.
  const isGone = (entry: Entry): boolean => struck.some(({ place }) => place === entry.place) && !textOf(entry.steps)
  if (isStruck(id) || isStruck(title) || entries.every(isGone)) {
    ledger.explain('Struck-out cases were left out', rowsOf(entries))
    return []
  }
  return entries.flatMap(entry => {
    if (entry.omitted) return []
    if (!struck.includes(entry)) return entry
    const reason = 'Struck-out steps were left out, with their expected results'
    const { place, rows, preconditions } = entry
    // The row that names the case is not left out as a whole.
    if (place === entries[0].place) note(reason, place)
    else ledger.explain(reason, rows)
    return { place, rows: [], preconditions }
  })
}

function rowsOf(entries: Entry[]): Row[] {
  return entries.flatMap(({ rows }) => rows)
}

function hasText(entry: Entry): boolean {
  return (['preconditions', 'steps', 'data', 'expected'] as const).some(field => textIn([entry], field) !== '')
}

function isStruck(cells: Cell[] = []): boolean {
  return textOf(cells) === '' && cells.some(({ removed }) => removed)
}

function inspect(entry: Entry, note: Note): void {
  for (const { text } of entry.number ?? [])
    if (text && !isStepNumber(text))
      note('Text in place of a step number was left out', `${entry.place} ${quoted(text)}`)
  for (const field of fields)
    for (const { text, unreadable, removed, extra, isDate } of entry[field] ?? []) {
      const refusal = (what: string): Error => new NotImportable(`in ${entry.place}, the column "${field}" has ${what}`)
      if (unreadable) throw refusal(unreadable)
      if (text.includes('\ufffd')) throw refusal(`a damaged character: ${quoted(text)}. Retype it, or check --encoding`)
      if (field === 'id' && (isDate || savedAsDate.test(text)))
        throw refusal(`the date ${text}, which Excel may have made of an id. Format the column as text, and retype it`)
      if (removed) note('Struck-out or hidden text was left out', `${entry.place} ${quoted(removed)}`)
      if (extra) note('Only the text of these cells was imported', `${entry.place} has ${extra}`)
    }
}

/** As Excel shortens them in English, French and Italian. */
const months =
  'jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec|janv|févr|mars|avr|mai|juin|juil|août|sept|déc|' +
  'gen|mag|giu|lug|ago|set|ott|dic'
const savedAsDate = new RegExp(
  String.raw`^(?:\d\d?(?:-(?:${months})\.?|月\d\d?日|/\d\d?/\d{4})|20\d\d/\d\d?/\d\d?)$`,
  'i',
)

class Ids {
  readonly #written: string[]
  /** in lower case */
  readonly #own: Set<string>
  readonly #given = new Set<string>()
  /** of the numbers that the cases get if none has an id */
  readonly #prefix: string
  readonly #note: Note

  /** Takes the first entry of each case, including those that are left out. */
  constructor(entries: Entry[], unused: Column[], note: Note) {
    this.#written = entries.map(({ id }) => oneLine(textOf(id) || (id?.[0]?.removed ?? '')))
    this.#own = new Set(this.#written.map(id => id.toLowerCase()))
    this.#prefix = mayNumberOtherwise(unused, entries.length) ? 'no-id-' : ''
    this.#note = note
  }

  of(index: number, place: string): string {
    const wanted = this.#meant(index, place)
    // An id that Haywire makes or changes is never that of another case in the document.
    const isTaken = (id: string): boolean =>
      this.#given.has(id.toLowerCase()) || (id !== this.#written[index] && this.#own.has(id.toLowerCase()))
    let id = wanted
    for (let copy = 2; isTaken(id); copy++) id = `${wanted}~${copy}`
    if (id !== wanted) this.#note('Repeated ids got a suffix', `${place} is ${id}`)
    this.#given.add(id.toLowerCase())
    return id
  }

  #meant(index: number, place: string): string {
    const id = this.#written[index]
    if (!id && this.#own.size === 1) {
      this.#note(`No ids were found, so the cases are numbered from ${this.#prefix}1`)
      return `${this.#prefix}${index + 1}`
    }
    if (!id) {
      this.#note('Cases without an id got one', `${place} is no-id-${index + 1}`)
      return `no-id-${index + 1}`
    }
    const [, section, number] = /^(\d+[.,])(\d+)$/.exec(id) ?? []
    if (!section) return id
    const [before = NaN, after] = [index - 1, index + 1].map(at =>
      this.#written[at]?.startsWith(section) ? Number(this.#written[at].slice(section.length)) : undefined,
    )
    const restored = Number(number) * 10
    const fitsBetween = before > Number(number) && before < restored && after === restored + 1
    if (before !== restored - 1 && !fitsBetween) return id
    this.#note('Ids got back the 0 that a spreadsheet drops from a number', `${place} is ${id}0, not ${id}`)
    return `${id}0`
  }
}

/** Whether a column with an unknown heading may hold ids, of which one is the position of another case. */
function mayNumberOtherwise(unused: Column[], cases: number): boolean {
  const unknown = unused.filter(({ heading }) => !isHeading(heading))
  return Map.groupBy(unknown, ({ heading }) => heading)
    .values()
    .some(columns => {
      // Each step may repeat the id of its case.
      const ids = [...new Set(columns.flatMap(({ values }) => values))].map(Number)
      return (
        ids.length === cases &&
        ids.every(Number.isInteger) &&
        ids.some((id, at) => id > 0 && id <= cases && id !== at + 1)
      )
    })
}
