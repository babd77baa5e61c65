// A story that judges as in a run, and keeps all that an assertion has read instead of writing a history.
import { mkdirSync, writeFileSync } from 'node:fs'
import { devNull } from 'node:os'
import { join } from 'node:path'
import { HistoryWriter } from '../../../harness/history/history.ts'
import { NoteTaker, type Note } from '../../../harness/scenario/steps/notes.ts'
import { Story, type Expectation } from '../../../harness/scenario/steps/story.ts'
import { messageOf, textOf } from '../../../harness/text/error-text.ts'
import { startClock } from '../../../harness/time/clock.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import type { Listing, Result, ShownOutput } from './trial.ts'
import type { Source } from '../../../harness/target/keys/source.ts'

type Seen = Pick<Result, 'expected' | 'observed' | 'outputs' | 'pages'>

export class TrialStory extends Story {
  seen: Seen = { outputs: [], pages: [] }
  /** lists the values of its first output */
  list: ((written: Source) => Listing) | undefined
  /** how many sources the current step has read, and how many of them have answered */
  reads = { asked: 0, answered: 0 }
  readonly #folder: string
  #screenshots = 0

  constructor({ folder, signal }: { folder: string; signal: AbortSignal }) {
    const history = new HistoryWriter(devNull, startClock())
    super({ scenario: 'try', history, evidenceDir: folder, signal, without: [] })
    this.#folder = folder
  }

  override async expect<T>(title: string, expectation: Expectation<T>): Promise<T | undefined> {
    const { seen } = this
    seen.expected = expectation.expected
    using taker = new NoteTaker()
    const look: Expectation<T>['look'] = async signal => {
      const poll = taker.during(() => expectation.look(signal))
      seen.observed = await poll.then(({ observed }) => observed, textOf)
      return poll
    }
    try {
      return await super.expect(title, { ...expectation, look })
    } finally {
      for (const note of this.signal.aborted ? [] : taker.notes) seen.outputs.push(await this.#shown(note))
    }
  }

  async #shown({ title, text, isJudged, picture }: Note): Promise<ShownOutput> {
    const lines = text().split('\n')
    const judgedLines = lines.flatMap((line, index) => (isJudged?.(line) ? index + 1 : []))
    const png = await picture?.()
    return { title, lines, judgedLines, ...(png && { screenshot: this.#save(png) }) }
  }

  #save(png: Uint8Array): string {
    const path = join(this.#folder, `page-${(this.#screenshots += 1)}.png`)
    try {
      mkdirSync(this.#folder, { recursive: true })
      writeFileSync(path, png)
    } catch (cause) {
      throw new ExitError(
        exitCodes.usage,
        `cannot save the screenshot: ${messageOf(cause)}. Choose a folder with --out.`,
      )
    }
    return path
  }
}
