// Whatever the rows of a document are, each one is in the plan, is a heading, or is listed.
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { importPlan } from '../../../app/import/import-plan.ts'
import { NotImportable } from '../../../app/import/table.ts'
import { fileWith } from '../catalogue/test-plan/plans.ts'
import { csvOf } from './documents.ts'
import { samples } from './samples.ts'

const headers = [
  ...samples.flatMap(({ rows }) => rows.filter(cells => cells.length > 1 && cells.length < 20).slice(0, 1)),
  ['ID', 'Title', 'Preconditions', 'Steps', 'Test data', 'Expected', 'Priority'],
  ['Title', 'Steps', 'Expected', 'Priority'],
  ['Action', 'Expected'],
]
const labels = ['ID', 'Title', 'Preconditions', 'Steps', 'Expected', 'Status', undefined]

/** Each text tells its row. */
const markOf = (at: number): string => `r${at + 1}x`

const lists = fc.constantFrom(...headers).chain(header => {
  const fills = fc.array(fc.nat(2), { minLength: header.length, maxLength: header.length })
  return fc
    .array(fills, { minLength: 1, maxLength: 8 })
    .map(rows => [header, ...rows.map((row, at) => row.map(fill => (fill === 0 ? markOf(at + 1) : '')))])
})
const forms = fc
  .array(fc.tuple(fc.constantFrom(...labels), fc.boolean()), { minLength: 4, maxLength: 14 })
  .map(rows => rows.map(([label, isBeside], at) => (label || isBeside ? [label ?? '', markOf(at)] : [markOf(at), ''])))

test.for([
  { name: 'lists', documents: lists },
  { name: 'forms', documents: forms },
])('no row of random $name is lost', async ({ documents }) => {
  let read = 0
  for (const rows of await fc.sample(documents, { numRuns: 300, seed: 1 })) {
    const result = await importPlan(fileWith(csvOf(rows), 'cases'), {}).catch((cause: unknown) => {
      if (!(cause instanceof NotImportable)) throw cause
    })
    if (!result) continue
    read++
    const plan = JSON.stringify(result.plan)
    const listed = result.notes.filter(({ what }) => what.startsWith('Rows that are no case')).flatMap(one => one.where)
    const written = [...rows.keys()].filter(at => rows[at]?.includes(markOf(at)))
    const lost = written.filter(
      at => !plan.includes(markOf(at)) && !listed.some(one => one.startsWith(`row ${at + 1} `)),
    )
    const { inCases, headings, leftOut } = result.rows
    expect({ rows, lost, leftOut, all: inCases + headings + leftOut }).toEqual({
      rows,
      lost: [],
      leftOut: listed.length,
      all: rows.filter(cells => cells.some(Boolean)).length,
    })
  }
  expect(read).toBeGreaterThan(150)
})
