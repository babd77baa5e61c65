// A history that is read in parts gives the same events, errors and verdicts as one that is read whole.
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { rejudge } from '../../../app/run/rejudge.ts'
import { scenariosOf } from '../../../harness/check.ts'
import { viewsIn } from '../../../harness/history/frames.ts'
import { historyLine, readHistory, type HistoryEvent } from '../../../harness/history/history.ts'
import { HistoryFile } from '../../../harness/history/reader.ts'
import { writeManyScenarios } from '../../../bench/long-history.ts'
import { run } from '../checks/story.ts'
import { temporaryFolder } from '../../reports/literal.ts'

const samples = (from: number, probe: string): HistoryEvent[] =>
  Array.from({ length: 400 }, (_, index) => ({ t: from + index, type: 'sample', probe, value: 'ü'.repeat(600) }))

/** The flight records come late, and share their times with other samples. */
const scenario = (scenario: string, from: number): HistoryEvent[] => [
  { t: from, type: 'scenario', scenario, phase: 'begin' },
  ...samples(from, 'tcp'),
  ...samples(from, 'flight'),
  { t: from + 300, type: 'scenario', scenario, phase: 'end' },
]

function written(): string {
  const path = join(temporaryFolder(), 'history.jsonl')
  const events = [{ ...run(), t: 0 }, ...scenario('a', 10), ...scenario('b', 1000), ...scenario('c', 2000)]
  writeFileSync(path, events.map(historyLine).join(''))
  return path
}

const inParts = (path: string): HistoryFile => new HistoryFile(path, { keptLength: 0 })

test.each([
  ['plain', (bytes: Buffer) => bytes],
  ['gzipped', (bytes: Buffer) => gzipSync(bytes)],
])('a %s file has the same events and scenarios, in the same order', (_, saved) => {
  const path = written()
  writeFileSync(path, saved(readFileSync(path)))
  const [whole, file] = [readHistory(path), inParts(path)]
  const parts = [...file.parts()]
  expect(parts.length).toBeGreaterThan(1)
  expect(parts.flat()).toEqual(whole)
  expect([...viewsIn(file)]).toEqual(scenariosOf(whole))
  expect([file.length, file.lastT]).toEqual([whole.length, 2399])
  expect(file.between(10, 10)[0]).toBe(file.outline[1])
})

test('a malformed line is refused with its number, unless it is a last line that was cut short', () => {
  const path = written()
  appendFileSync(path, '{"t":5000,"type":"sam')
  expect(inParts(path).length).toBe(2407)
  appendFileSync(path, '\n')
  expect(() => inParts(path)).toThrow(`${path}: line 2408: not JSON`)
})

test('a file that was cut after it was opened is refused, and one that grew is not', () => {
  const path = written()
  const file = inParts(path)
  appendFileSync(path, historyLine({ t: 20, type: 'remark', who: 'Ann', text: 'later' }))
  expect(file.between(0, 999)).toHaveLength(803)
  writeFileSync(path, '')
  expect(() => file.between(1000, 1999)).toThrow(`${path} changed while it was being read`)
})

test('recorded scenarios get the same verdict', () => {
  const folder = temporaryFolder()
  writeManyScenarios(folder, 2)
  const path = join(folder, 'history.jsonl')
  const judged = rejudge({ history: inParts(path) })
  expect(judged).toEqual(rejudge({ history: readHistory(path) }))
  expect(judged.run.scenarios.map(({ verdict }) => verdict)).toEqual(['pass', 'pass'])
})
