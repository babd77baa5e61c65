// A failure points to what each node logged about it, and nothing that the node logs all the time.
import { expect, test } from 'vitest'
import { glossary } from '../../../app/run/glossary.ts'
import { levelOf } from '../../../reports/html/logs/meaning.ts'
import { endText } from '../../../reports/terminal/end-text.ts'
import { errorsSince, linesAround } from '../../../reports/terminal/log-quotes.ts'
import { openRun } from '../../../reports/verdict/open-run.ts'
import { unpackRecording } from '../../../scripts/pictures/recording.ts'
import { runFiles } from '../../run-files.ts'

test('each node is quoted once, by its nearest unusual line', () => {
  const lines = [
    [1, 'a', 'WARNING: no TLS'],
    [6, 'c', 'ERROR: long before'],
    [28, 'a', '{"s":"W","msg":"DNS resolution is slow"}'],
    [30, 'a', 'WARNING: no TLS'],
    [30, 'b', 'connection accepted'],
    [31, 'b', 'Entering MASTER STATE'],
    [35, 'b', 'ERROR: later'],
  ].map(([seconds, node, text]) => ({ t: seconds * 1000, node, text, pattern: text, level: levelOf('info', text) }))
  expect(linesAround([30_000], 5000, lines)).toEqual([lines[5], lines[2]])
})

test('a failed recovery quotes the errors of the node that returned', () => {
  const lines = [
    [12, 'a', 'ERROR: before its return'],
    [21, 'a', 'Starting XA crash recovery...'],
    [22, 'b', 'ERROR: a is gone'],
    [50, 'a', 'ERROR: unable to join the group'],
  ].map(([seconds, node, text]) => ({ t: seconds * 1000, node, text, pattern: text, level: levelOf('info', text) }))
  expect(errorsSince([{ node: 'a', t: 20_000 }], lines)).toEqual([lines[3]])
})

test('a real data loss quotes only keywords of the logs, also among several scenarios', () => {
  const runDir = unpackRecording('data-loss', runFiles().folder)
  const { run } = openRun(runDir, glossary())
  const several = { ...run, reasons: [], scenarios: [{ id: 'any/other', verdict: 'pass' as const }, ...run.scenarios] }
  for (const one of [run, several])
    expect(endText(runDir, one, glossary())).toMatch(
      /redis-\d logged "Full resync" at [\d.]+ s: see the logs in the report$/m,
    )
})
