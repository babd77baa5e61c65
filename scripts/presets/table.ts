// Formats the results of the presets' contract.
import type { Comparison } from './compare.ts'

export interface Row extends Comparison {
  name: string
  part: string
}

const marks = { passed: 'ok', failed: 'WRONG', skipped: 'skipped' }

export function tableOf(rows: Row[]): string {
  const head = ['Result', 'Case', 'Part', 'Subject', 'Haywire', 'Truth, or independent client']
  const lines = [
    head,
    ...rows.map(({ result, name, part, subject, haywire, expected }) => [
      marks[result],
      name,
      part,
      subject,
      haywire,
      expected,
    ]),
  ]
  const widths = head.map((_, column) => Math.max(...lines.map(cells => cells[column]?.length ?? 0)))
  return lines
    .map(cells =>
      cells
        .map((cell, column) => cell.padEnd(widths[column] ?? 0))
        .join('  ')
        .trimEnd(),
    )
    .join('\n')
}
