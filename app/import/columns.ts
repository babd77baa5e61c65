// Decides which column holds which part of a case, and refuses to choose between equally likely ones.
import {
  fields,
  isHeading,
  keyOf,
  looksLikeId,
  mayMeanExpected,
  meaningsOf,
  ranks,
  type Field,
  type Meaning,
} from './headings.ts'
import { filled, letterOf, NotImportable, quoted, type Cell, type Row } from './table.ts'

/** From `--column`: a letter, a heading, or `none`. */
export interface NamedColumn {
  field: Field
  column: string
}

/** A column of a list, or a labelled value of a form. */
export interface Column {
  heading: string
  letter?: string
  values: string[]
}

export type Choice = Map<Column, { meaning: Meaning; rank: number }>

export const howToName = `--column FIELD=COLUMN, as in --column steps=D. The fields are: ${fields.join(', ')}`

export class Columns {
  /** the fields for which the user wrote `none` */
  readonly absent: Field[]
  readonly #named: NamedColumn[]
  readonly #found = new Set<NamedColumn>()

  constructor(named: NamedColumn[]) {
    const absent = named.filter(({ column }) => column.toLowerCase() === 'none')
    this.#named = named.filter(one => !absent.includes(one))
    this.absent = absent.map(({ field }) => field)
  }

  /** Those of the user's names that no table had. */
  get missing(): NamedColumn[] {
    return this.#named.filter(one => !this.#found.has(one))
  }

  meaningsOf(heading: string): Meaning[] {
    const named = this.#named.filter(one => isCalled({ heading }, one)).map(({ field }) => field)
    return named.length > 0 ? named : meaningsOf(heading).map(({ meaning }) => meaning)
  }

  isHeader({ cells }: Row): boolean {
    const all = filled(cells).map(({ text }) => this.meaningsOf(text))
    const known = all.filter(meanings => meanings.some(meaning => meaning !== 'other'))
    const hasSteps = known.flat().some(meaning => meaning === 'steps' || meaning === 'expected')
    const alternates = all.length % 2 === 0 && all.every(({ length }, index) => length > 0 === (index % 2 === 0))
    const isForm = alternates && !known.flat().some(meaning => meaning === 'id' || meaning === 'title')
    return known.length > 1 && hasSteps && !isForm && !this.#startsWithId(cells)
  }

  /** Whether a row names the columns of a header again, as in another language. Some of its words may be unknown. */
  echoes({ cells }: Row, header: Row): boolean {
    const same = filled(cells).filter(cell => {
      const above = this.meaningsOf(header.cells[cells.indexOf(cell)]?.text ?? '')
      return this.meaningsOf(cell.text).some(meaning => meaning !== 'other' && above.includes(meaning))
    })
    return same.length > 1 && !this.#startsWithId(cells)
  }

  /** A row that begins with "Steps" heads a list, and labels no value, if numbered rows of its width follow. */
  aboveNumberedRows(rows: Row[]): Row | undefined {
    return rows.find(({ cells }, at) => {
      const [first, ...others] = filled(cells)
      if (!first || others.length < 2 || !this.meaningsOf(first.text).includes('steps')) return false
      const below = rows.slice(at + 1).filter(row => filled(row.cells).length > 1)
      const isNumbered = (row?: Row): boolean => isStepNumber(row?.cells[cells.indexOf(first)]?.text ?? '')
      return isNumbered(below[0]) && isNumbered(below[1]) && !isStepNumber(others[0]?.text ?? '')
    })
  }

  /**
   * If no headings are known, the first row that fills all the columns that the user named. A letter fits any table, so
   * letters alone find a header only with `byLetters`.
   */
  firstNamedRow(rows: Row[], byLetters: boolean): Row | undefined {
    const named = this.#named
    if (!byLetters && named.every(isLetter)) return undefined
    if (!named.some(({ field }) => field === 'steps' || field === 'expected')) return undefined
    return rows.find(({ cells }) => {
      const columns = filled(cells).map(cell => columnOf(cell, cells))
      return columns.length > 1 && named.every(one => columns.some(column => isCalled(column, one)))
    })
  }

  /** The columns that the user named. */
  namedAmong(columns: Column[]): Map<Column, Field> {
    const named = new Map<Column, Field>()
    for (const one of this.#named)
      for (const column of columns.filter(column => isCalled(column, one))) {
        named.set(column, one.field)
        this.#found.add(one)
      }
    return named
  }

  choose(columns: Column[], place: string): Choice {
    const choice: Choice = new Map()
    for (const [column, meaning] of this.namedAmong(columns)) choice.set(column, { meaning, rank: ranks.named })
    for (const column of columns.filter(column => !choice.has(column) && numbersSteps(column)))
      choice.set(column, { meaning: 'number', rank: ranks.clear })
    for (const rank of [ranks.clear, ranks.vague])
      // "Description" is the title only if another column has the steps.
      for (const field of [...new Set(['steps' as const, ...fields])].filter(one => this.#lacks(choice, one))) {
        const fitting = columns.filter(column => !choice.has(column) && fits(column, field, rank))
        const used = fitting.filter(({ values }) => values.length > 0)
        if (used.length > 1) throw ambiguity(used, field, place)
        const [column = fitting[0]] = used
        if (column) choice.set(column, { meaning: field, rank })
      }
    const [first] = columns
    if (first && !choice.has(first) && this.#lacks(choice, 'id') && hasOnlyIds(first))
      choice.set(first, { meaning: 'id', rank: ranks.vague })
    return choice
  }

  /** Throws if the steps or their results may be in a column whose heading is unknown. */
  requireSteps(choice: Choice, unused: Column[], place: string): void {
    const withValues = unused.filter(({ values }) => values.length > 0)
    const unknown = withValues.filter(({ heading }) => !isHeading(heading))
    const [mayBeTitle] =
      choice.entries().find(([column, { meaning, rank }]) => meaning === 'steps' && fits(column, 'title', rank)) ?? []
    if (mayBeTitle && unknown.length > 0 && this.#lacks(choice, 'title'))
      throw ambiguity([mayBeTitle, ...unknown], 'steps', place)
    const field = (['steps', 'expected'] as const).find(one => this.#lacks(choice, one))
    const results = withValues.filter(({ heading }) => field === 'expected' && mayMeanExpected(heading))
    const possible = [...results, ...unknown]
    if (field && possible.length > 0)
      throw new NotImportable(
        `in ${place}, no heading means "${field}". If it is one of ${possible.map(sayColumn).join(', ')}, ` +
          `add --column ${field}=LETTER. Otherwise add --column ${field}=none, or choose other tables with --table`,
      )
  }

  /** A case may be called "Setup" or "Test", but no header starts with an id. */
  #startsWithId(cells: Cell[]): boolean {
    const text = filled(cells)[0]?.text ?? ''
    return /^[\p{L}_ .-]{0,12}\d[\d.-]*$/u.test(text) && this.meaningsOf(text).length === 0
  }

  #lacks(choice: Choice, field: Field): boolean {
    return !this.absent.includes(field) && !choice.values().some(({ meaning }) => meaning === field)
  }
}

export function columnOf(cell: Cell, header: Cell[]): Column {
  return { heading: cell.text, letter: letterOf(header.indexOf(cell)), values: [] }
}

/** `D "Steps"` */
export function sayColumn({ letter, heading }: Column): string {
  return [letter, heading && quoted(heading)].filter(Boolean).join(' ')
}

export function isStepNumber(text: string): boolean {
  return /^(?:step|[ée]tape|passo|步骤)?\s*\d[\d.]*[a-z)]?$/i.test(text)
}

function isLetter({ column }: NamedColumn): boolean {
  return /^[A-C]?[A-Z]$/i.test(column)
}

/** Below an unknown heading, different values such as `HA-7` and `HA-9`. */
function hasOnlyIds({ heading, values }: Column): boolean {
  const areIds = values.every(value => looksLikeId(value) && !isStepNumber(value))
  return !isHeading(heading) && values.length > 1 && areIds && new Set(values).size === values.length
}

function isCalled({ heading, letter }: Omit<Column, 'values'>, named: NamedColumn): boolean {
  const { column } = named
  if (isLetter(named)) return letter === column.toUpperCase()
  // In a very wide table, ID is still a heading.
  if (letter === column && !isHeading(column)) return true
  return heading !== '' && keyOf(heading) === keyOf(column)
}

export function numbersSteps({ heading, values }: Column): boolean {
  const areNumbers = (): boolean => values.filter(isStepNumber).length > values.length / 2
  return meaningsOf(heading).some(({ meaning }) => meaning === 'number' || (meaning === 'steps' && areNumbers()))
}

/** "Test case" may head ids as well as titles. */
function fits({ heading, values }: Column, field: Field, wanted: number): boolean {
  const areIds = values.length > 0 && values.every(looksLikeId)
  return meaningsOf(heading).some(
    ({ meaning, rank }) =>
      rank === wanted && field === (meaning === 'title' && rank === ranks.vague && areIds ? 'id' : meaning),
  )
}

function ambiguity(columns: Column[], field: Field, place: string): NotImportable {
  const letter = columns[0]?.letter ?? 'HEADING'
  return new NotImportable(
    `in ${place}, ${columns.map(sayColumn).join(' and ')} could each be the column "${field}". ` +
      `Name one, as in --column ${field}=${letter}, or repeat that option to join them`,
  )
}
