// Groups the rows of a list into cases. A row continues the case above it unless it has another id or title.
import { leaveOut, type CaseEntries, type Entry } from './entries.ts'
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
  return cases.filter((rows, index) => {
    if (!isSection(rows, cases[index + 1]?.[0])) return true
    for (const { place, id = [], title = [], preconditions = [] } of rows)
      leaveOut({ place, cells: [...id, ...title, ...preconditions] }, note)
    return false
  })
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

/** A row with only an id and a title is a case, unless the next id is below its own: 5, then 5.1. */
function isSection(rows: CaseEntries, next: Entry | undefined): boolean {
  const [{ id, title }] = rows
  const own = written(id).replace(/\.0?$/, '')
  const isParent = ['.', '-', '_'].some(mark => written(next?.id).startsWith(own + mark))
  return !rows.some(hasSteps) && (!/\d/.test(own) || written(title) === '' || isParent)
}

function written(cells: Cell[] = []): string {
  return cells.map(({ text, removed, unreadable }) => text || removed || unreadable).join('')
}
