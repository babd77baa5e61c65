// Generated tables, whose cells are known, and hostile shapes.
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { tablesByNumber, textLayout } from '../../../../harness/values/text/layout.ts'
import { headed } from './read.ts'

const columns = [
  { heading: 'Node', healthy: ['a', 'db-2', 'node-three'], broken: ['db-9', 'a-long-name.example.com'] },
  { heading: 'State', healthy: ['up', 'running'], broken: ['start failed', 'Active (degraded)', 'down', ''] },
  { heading: 'Sync Role', healthy: ['Leader', 'Sync Standby'], broken: ['', '-', 'unknown'] },
  { heading: 'Lag', healthy: ['0', '120'], broken: ['', 'unknown', '1234567'] },
  { heading: 'Since', healthy: ['3d', '10:20:30'], broken: ['', 'never'] },
]

const rowOf = (kind: 'healthy' | 'broken'): fc.Arbitrary<string[]> =>
  fc.tuple(...columns.map(column => fc.constantFrom(...column[kind])))

const table = fc.record({
  before: fc.array(rowOf('healthy'), { maxLength: 3 }),
  broken: rowOf('broken'),
  after: fc.array(rowOf('healthy'), { maxLength: 2 }),
  gap: fc.integer({ min: 1, max: 3 }),
  /** a program either measures its cells, or has widths that a long cell overflows */
  widths: fc.option(fc.tuple(...[10, 7, 12, 3, 8].map(min => fc.integer({ min, max: min + 8 })))),
  isRuled: fc.boolean(),
})

test('a row is never lost, and a cell without a doubt is right', async () => {
  const property = fc.property(table, ({ before, broken, after, gap, widths, isRuled }) => {
    const rows = [...before, broken, ...after]
    const all = [columns.map(({ heading }) => heading), ...rows]
    const sizes = widths ?? columns.map((_, at) => Math.max(...all.map(cells => cells[at]!.length)))
    const [top = '', ...lines] = all.map(cells =>
      cells.map((cell, at) => (at === 3 ? cell.padStart(sizes[at]!) : cell.padEnd(sizes[at]!))).join(' '.repeat(gap)),
    )
    const text = [top, ...(isRuled ? ['-'.repeat(top.length)] : []), ...lines].join('\n')
    for (const read of headed(text, ['State'])) {
      expect(read.rows, text).toHaveLength(rows.length)
      for (const [column, { heading }] of columns.entries()) {
        const at = read.columns.findIndex(names => names.includes(heading))
        const cells = at < 0 ? [] : read.rows.map(row => row.cells[at]!)
        const wrong = cells.filter((cell, row) => cell.doubt === undefined && cell.text !== rows[row]![column])
        expect(wrong, `\n${text}\n${heading}`).toEqual([])
      }
    }
  })
  await fc.assert(property, { seed: 1, numRuns: 500 })
})

const filled = (unit: string, size = 64 * 1024): string => unit.repeat(size / unit.length)

test.for([
  { name: 'spaces', text: `a${filled(' ')}b` },
  { name: 'pairs', text: filled('a=b,') },
  { name: 'wide characters', text: filled('e\u0301中') },
  { name: 'rules', text: filled('Ab  Cd\n------\n', 16 * 1024) },
  { name: 'a cell of many lines', text: `Name  State  Lag\na     b      c\n${filled('      x\n', 16 * 1024)}` },
  { name: 'many columns above short lines', text: `${filled('Ab  ', 16 * 1024)}\n${filled('a\n', 8 * 1024)}` },
  { name: 'many bars above short lines', text: `${filled('Ab|', 16 * 1024)}\n---\n${filled('a\n', 8 * 1024)}` },
  { name: 'deep sections', text: Array.from({ length: 300 }, (_, depth) => `${' '.repeat(depth)}a: b`).join('\n') },
])('what is read from $name is no larger than a multiple of the text', ({ text }) => {
  const { tables, fields } = textLayout(text, ['State'])
  const cells = [...tables, ...tablesByNumber(text)].flatMap(({ rows }) => rows.flatMap(row => row.cells))
  expect(cells.length + fields.flatMap(({ under }) => under).length).toBeLessThan(10 * text.length)
})
