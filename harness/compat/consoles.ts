// Helpers for consoles that earlier releases exported.
import { questionIn, standsMs } from '../access/questions.ts'

/** Calls back when a console has been waiting at a question for a few seconds. */
export class QuestionWatch {
  readonly #onQuestion: (asked: string) => void
  #timer: NodeJS.Timeout | undefined

  constructor(onQuestion: (asked: string) => void) {
    this.#onQuestion = onQuestion
  }

  /** Call it with the last line whenever that changes, or with undefined if the question is expected. */
  shows(line: string | undefined): void {
    clearTimeout(this.#timer)
    const asked = line === undefined ? undefined : questionIn(line)
    if (asked !== undefined) this.#timer = setTimeout(() => this.#onQuestion(asked), standsMs)
  }

  stop(): void {
    clearTimeout(this.#timer)
  }
}

/** Removes CSI and OSC sequences and carriage returns. */
export function withoutControls(text: string): string {
  // oxlint-disable-next-line no-control-regex -- control characters are what is looked for
  return text.replace(/\u001b\[[0-?]*[ -/]*[@-~]|\u001b\][^\u0007]*(?:\u0007|\u001b\\)|\r/g, '')
}
