// Groups the rows of a list into cases. A row continues the case above it unless it has another id or title.
import type { Column } from './columns.ts'
import type { CaseEntries, Entry } from './entries.ts'
import type { Cell, Note } from './table.ts'

export function casesInList(entries: Entry[], note: Note): CaseEntries[] {
  const cases: CaseEntries[] = []
  const isNamed = entries.some(({ id, title }) => written(id) || written(title))
  for (const entry of entries) {
    const last = cases.at(-1)
    const isStep = isNamed || Number(written(entry.number)) > 1
    if (last && isStep && continues(entry, last)) {
      if (entry.followsEmptyRow && !written(entry.id) && hasSteps(entry))
        note('Rows below an empty row were added to the case above it', entry.place)
      last.push(entry)
      continue
    }
    if (entry.title?.some(cell => last?.[0].title?.includes(cell)))
      note('Rows with one merged title became separate cases (for steps, use --column id=none)', entry.place)
    cases.push([entry])
  }
  const usual = usualDetails(cases)
  const found = cases.filter((rows, index) => !isSection(rows, cases[index + 1]?.[0], usual))
  noteDoubts(found, usual, note)
  return found
}

/** The columns, such as a priority, that the first row of most cases fills. */
function usualDetails(cases: CaseEntries[]): Column[] {
  const sure = cases.filter(rows => rows.some(hasSteps))
  const details = (sure.length > 0 ? sure : cases).flatMap(([first]) => first.details ?? [])
  return [...Map.groupBy(details, column => column)].flatMap(([column, { length }]) =>
    length >= sure.length / 2 ? column : [],
  )
}

/** Names the rows that look unlike the others of their kind. */
function noteDoubts(cases: CaseEntries[], usual: Column[], note: Note): void {
  const further = cases.flatMap(rows => rows.slice(1))
  const likeFirst = further.filter(
    ({ id, title, details = [] }) =>
      !written(id) && !written(title) && usual.length > 0 && usual.every(column => details.includes(column)),
  )
  if (likeFirst.length <= further.length / 2)
    for (const { place } of likeFirst) note('Rows without a name were added to the case above, but may be cases', place)
  const [first, ...rest] = cases.map(([{ id, place }]) => ({ id: written(id), place }))
  if (first && /^\D+$/.test(first.id) && rest.length > 0 && rest.every(({ id }) => /\d/.test(id)))
    note('The first case may be a second row of headings', first.place)
}

function hasSteps({ steps = [], expected = [] }: Entry): boolean {
  return steps.length + expected.length > 0
}

function continues(entry: Entry, rows: CaseEntries): boolean {
  const [first] = rows
  // A case that replaces a struck-out one often has its id.
  const replaces = first.id?.[0]?.text === '' && Boolean(entry.id?.[0]?.text)
  const restarts = written(entry.id) !== '' && written(entry.number) === '1' && Number(written(rows.at(-1)?.number)) > 1
  return (
    !replaces &&
    !restarts &&
    (['id', 'title'] as const).every(key => ['', written(first[key])].includes(written(entry[key])))
  )
}

/**
 * A row without steps is a case if it has a title, and an id or the details of other cases.
 * It is a section if the next id is below its own: 5, then 5.1.
 */
function isSection(rows: CaseEntries, next: Entry | undefined, usual: Column[]): boolean {
  const [{ id, title, details = [] }] = rows
  const own = written(id).replace(/\.0?$/, '')
  const isParent = own !== '' && ['.', '-', '_'].some(mark => written(next?.id).startsWith(own + mark))
  const isLikeCase = /\d/.test(own) || details.some(column => usual.includes(column))
  return !rows.some(hasSteps) && (!isLikeCase || written(title) === '' || isParent)
}

function written(cells: Cell[] = []): string {
  return cells.map(({ text, removed, unreadable }) => text || removed || unreadable).join('')
}
