// Imports a document that a test has written, and gives the result in a form that is easy to compare.
import { strToU8, zipSync } from 'fflate'
import { importPlan, type ImportOptions } from '../../../app/import/import-plan.ts'
import { fileWith } from '../catalogue/test-plan/plans.ts'

/** A case is `id | title | given preconditions | task | action => result | statement?`. */
export async function imported(
  content: string | Buffer,
  options: ImportOptions = {},
): Promise<{ cases: string[]; notes: string[] }> {
  const { plan, notes } = await importPlan(fileWith(content, 'cases'), options)
  return {
    cases: plan.cases.map(({ id, title, preconditions, steps = [] }) => {
      const texts = steps.map(
        ({ task, manual, expected }) => task ?? (expected ? `${manual} => ${expected}` : `${manual}?`),
      )
      return [id, title, ...(preconditions ? [`given ${preconditions}`] : []), ...texts].join(' | ')
    }),
    notes: notes.map(({ what, where }) => [what, ...where].join(': ')),
  }
}

export function zipped(parts: Record<string, string>): Buffer {
  return Buffer.from(zipSync(Object.fromEntries(Object.entries(parts).map(([name, text]) => [name, strToU8(text)]))))
}

export function csvOf(rows: string[][]): string {
  return rows.map(cells => cells.map(text => `"${text.replaceAll('"', '""')}"`).join()).join('\r\n')
}
