// A history is read completely, or from a given position.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { HistoryTail } from '../../../harness/history/tail.ts'
import { startClock } from '../../../harness/time/clock.ts'
import { endOfHistory, HistoryWriter, readHistory, type HistoryEvent } from '../../../harness/history/history.ts'
import { run } from '../checks/story.ts'

const step = (title: string): HistoryEvent => ({ t: 5, type: 'step', step: title, phase: 'begin', title })
const titles = (events: HistoryEvent[]): string[] =>
  events.map(event => (event.type === 'step' ? event.title : event.type))

function written(): { path: string; history: HistoryWriter } {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-history-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const path = join(folder, 'history.jsonl')
  return { path, history: new HistoryWriter(path, startClock()) }
}

test('what was written after a moment is read without what was before, but for the run itself', () => {
  const { path, history } = written()
  history.append({ ...run(), t: 0 }, step('before: für später'))
  const after = endOfHistory(path)
  history.append(step('danach ⃠'))
  expect(titles(readHistory(path, { after }))).toEqual(['run', 'danach ⃠'])
  expect(titles(readHistory(path))).toEqual(['run', 'before: für später', 'danach ⃠'])
  expect(titles(readHistory(path, { after: endOfHistory(path) }))).toEqual(['run'])
})

test('a history is followed in parts of any size, without a line cut in two', () => {
  const { path, history } = written()
  const names = ['für', 'später ⃠', 'danach']
  history.append(...names.map(step))
  const tail = new HistoryTail(path)
  const read: string[] = []
  while (tail.unread > 0) read.push(...titles(tail.read(7)))
  expect(read).toEqual(names)
  history.append(step('more'))
  expect([tail.unread > 0, titles(tail.read()), tail.unread, tail.read()]).toEqual([true, ['more'], 0, []])
  tail.close()
})
