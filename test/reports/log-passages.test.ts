// The report keeps the lines of a long log that were written around the faults.
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { HistoryEvent } from '../../harness/history/history.ts'
import { Exhibits } from '../../reports/evidence.ts'
import { htmlReport } from '../../reports/html/report.ts'
import { passagesAround } from '../../reports/log-passages.ts'
import { begin, ended, fault, report, temporaryFolder } from './literal.ts'

const line = (ms: number, text: string): string => `${(ms / 1000).toFixed(3).padStart(10)}  info  pcmk: ${text}\n`
const log = `journal 0 s to 9 s\n\n${Array.from({ length: 9000 }, (_, ms) => line(ms, `<b>line ${ms}</b>`)).join('')}`

test('the lines at a fault and at its heal are shown as text, and those far from both are counted', () => {
  const folder = temporaryFolder()
  mkdirSync(join(folder, 'evidence'))
  writeFileSync(join(folder, 'evidence', 'a.log'), log)
  const evidence = [{ title: 'logs of a', path: 'evidence/a.log', contentType: 'text/plain' }]
  const events: HistoryEvent[] = [
    ...begin,
    fault(3000, 'requested'),
    fault(6000, 'healed'),
    { t: 8000, type: 'step', step: '#logs', phase: 'end', title: 'logs', evidence },
    ended,
  ]
  const page = htmlReport(report(events, 'inconclusive'), events, new Exhibits(folder))
  const shown = [100, 2990, 3100, 4412, 6100, 8990].filter(ms => page.includes(`&lt;b&gt;line ${ms}&lt;/b&gt;`))
  expect(shown).toEqual([2990, 3100, 4412, 6100])
  expect(page).toMatch(/journal 0 s to 9 s\n\n<span class="cut">… [\d,]+ lines omitted/)
})

test('a log without times is left to the usual excerpt', () => {
  expect(passagesAround('no time\n'.repeat(9), [1])).toBeUndefined()
})
