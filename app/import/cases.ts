// Makes the cases of a plan from a document's entries, and names all that it leaves out or has to supply.
import { oneLine } from '../../reports/redact.ts'
import type { Case } from '../catalogue/test-plan/schema.ts'
import { isStepNumber } from './columns.ts'
import type { CaseEntries, Entry } from './entries.ts'
import { fields } from './headings.ts'
import { stepsOf, textIn } from './steps.ts'
import { NotImportable, quoted, textOf, type Cell, type Note } from './table.ts'

export function casesOf(found: CaseEntries[], note: Note): Case[] {
  const ids = new Ids(
    found.map(([first]) => first),
    note,
  )
  return found.flatMap((entries, index) => {
    const [first] = entries
    const shown = shownOf(entries, note)
    if (shown.length === 0) return []
    for (const entry of new Set([first, ...shown])) inspect(entry, note)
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

function shownOf(entries: CaseEntries, note: Note): Entry[] {
  const [{ id, title, place }] = entries
  const name = [...(id ?? []), ...(title ?? [])].map(({ text, removed }) => text || removed).join(' ')
  const rest = entries.filter(entry => !isStruck(entry.steps?.length ? entry.steps : entry.expected))
  if (isStruck(id) || isStruck(title) || rest.length === 0) {
    note('Struck-out cases were left out', `${place} ${quoted(name)}`)
    return []
  }
  return entries.flatMap(entry => {
    if (entry.omitted) note('Hidden rows were left out', `${entry.place} ${quoted(name)}`)
    else if (rest.includes(entry)) return entry
    else note('Struck-out steps were left out, with their expected results', entry.place)
    return entry.omitted ? [] : { place: entry.place, preconditions: entry.preconditions }
  })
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
  readonly #given = new Set<string>()
  readonly #note: Note

  /** Takes the first entry of each case, including those that are left out. */
  constructor(entries: Entry[], note: Note) {
    this.#written = entries.map(({ id }) => oneLine(textOf(id) || (id?.[0]?.removed ?? '')))
    this.#note = note
  }

  of(index: number, place: string): string {
    const wanted = this.#meant(index, place)
    let id = wanted
    for (let copy = 2; this.#given.has(id.toLowerCase()); copy++) id = `${wanted}~${copy}`
    if (id !== wanted) this.#note('Repeated ids got a suffix', `${place} is ${id}`)
    this.#given.add(id.toLowerCase())
    return id
  }

  #meant(index: number, place: string): string {
    const id = this.#written[index]
    if (this.#written.every(one => one === '')) {
      this.#note('No ids were found, so the cases are numbered from 1')
      return String(index + 1)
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
