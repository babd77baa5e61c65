// An SSM node's role comes from its console, but only if nothing faster reports it.
import { expect, test } from 'vitest'
import type { SampleEvent } from '../../harness/history/history.ts'
import { presentation } from '../../harness/systems/ssm/presentation.ts'
import { takeSample, type LatestStates } from '../../reports/known.ts'
import { rowsOf } from '../../reports/lanes.ts'

const sample = (probe: string, value: object): SampleEvent => ({ type: 'sample', t: 0, node: 'a', probe, value })
const console = sample('console', { replication: { role: 'master' } })
const sql = sample('sql', { inRecovery: true })

test.each([
  ['the console alone', [console], 'by console', 'primary'],
  ['SQL after the console', [console, sql], 'by SQL', 'standby'],
  ['the console after SQL', [sql, console], 'by SQL', 'standby'],
])('%s', (_, samples, by, text) => {
  const words: LatestStates = new Map()
  for (const one of samples) takeSample({ words, silent: new Map(), t: 0 }, one, presentation.present)
  expect([...words.values()]).toMatchObject([{ by, text }])
  expect(rowsOf(samples, presentation, ['a'])).toMatchObject([{ by }])
})
