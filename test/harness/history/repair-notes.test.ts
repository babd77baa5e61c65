// A run shows what it cannot read while it still waits, and only once.
import { expect, onTestFinished, test, vi } from 'vitest'
import { RepairNotes } from '../../../harness/history/activity.ts'
import { shows } from '../../../harness/scenario/steps/matching.ts'
import { partlyReadable, Unreadable } from '../../../harness/unreadable.ts'
import { emptyState, take } from '../../../reports/terminal/live.ts'
import { presentation } from '../../../harness/systems/ssm/presentation.ts'

const unreadable = name => () => {
  const repair = { output: { of: 'page', lines: ['At risk\u001B[2J'] }, entry: { name, keys: ['field: X'] } }
  throw new Unreadable(`cannot read ${name}`, { fact: name, repair })
}

test('all facts that a step cannot read are shown after 20 s', async () => {
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => void vi.useRealTimers())
  const events = []
  const notes = new RepairNotes({ append: event => [events.push({ t: performance.now(), ...event })] })
  const page = partlyReadable({ state: unreadable('page.state'), link: unreadable('page.link') })
  const poll = notes.during('step', async () => shows(page, { state: 'up', link: 'up' }))
  for (let round = 0; round < 5; round += 1) {
    await expect(poll(new AbortController().signal)).rejects.toThrow('cannot read page.state')
    vi.advanceTimersByTime(10_000)
  }
  const lines = events.flatMap(event => take(emptyState(), event, presentation, (_, text) => text))
  expect(lines.slice(0, -1).map(line => line.trim())).toEqual([
    '20.0 s  cannot read page.state',
    'cannot read page.link',
    'The output of page was:',
    '| At risk',
    'To read it, add this to the target file:',
    'readings:',
    'page.state:',
    'field: X',
    'page.link:',
    'field: X',
  ])
})
