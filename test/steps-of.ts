// Runs assertions with a real story, and summarizes what it recorded.
import { join } from 'node:path'
import { readHistory } from '../harness/history/history.ts'
import { Story } from '../harness/scenario/steps/story.ts'
import { runFiles } from './run-files.ts'

/** One line for each step: `pass ZST-50: what was observed`, `not checked: why`, or the title of any other step. */
export async function stepsOf(body: (story: Story) => Promise<unknown>, without: string[] = []): Promise<string[]> {
  const { history, folder } = runFiles()
  const { signal } = new AbortController()
  const story = new Story({ scenario: 'x/y', history, evidenceDir: join(folder, 'evidence'), signal, without })
  const error = await body(story).then(
    () => undefined,
    (error: unknown) => error,
  )
  const ended = readHistory(join(folder, 'history.jsonl')).flatMap(event =>
    event.type === 'step' && event.phase === 'end' ? event : [],
  )
  if (error !== undefined && (ended.at(-1)?.outcome ?? 'pass') === 'pass') throw error
  return ended.map(({ title, outcome, rows = [], observed = '', seenLast = observed, unwatched }) => {
    if (unwatched !== undefined) return `not checked: ${unwatched}`
    const seen = seenLast.replace(/ \(after \d+ ms\)$/, '')
    return outcome ? `${[outcome, ...rows].join(' ')}: ${seen}` : title.replace(/.*\((does not apply: .*)\)$/, '$1')
  })
}
