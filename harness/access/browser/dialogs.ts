// Answers the browser's dialogs. One confirmation accepts one question, and every other question is declined.
import type { Dialog, Page } from 'playwright-core'
import { complaining } from '../../text/word-lists.ts'

export class Dialogs implements Disposable {
  readonly #page: Page
  #isExpected: ((question: string) => boolean) | undefined
  #hasConfirmed = false
  #declined: Error | undefined
  #complaint: string | undefined

  constructor(page: Page) {
    this.#page = page
    page.on('dialog', this.#answer)
  }

  /** Whether the expected question has yet to come. */
  get isWaiting(): boolean {
    return this.#isExpected !== undefined && !this.#declined
  }

  /** The first unexpected notice that reports an error. It leaves no trace in the page's text. */
  get complaint(): string | undefined {
    return this.#complaint
  }

  /** Sets the one question that is accepted from now on, if any. */
  expect(isExpected: ((question: string) => boolean) | undefined): void {
    this.#isExpected = isExpected
    this.#hasConfirmed = false
  }

  throwIfDeclined(): void {
    if (this.#declined) throw this.#declined
  }

  [Symbol.dispose](): void {
    this.#page.off('dialog', this.#answer)
  }

  readonly #answer = (dialog: Dialog): void => {
    const isNotice = ['alert', 'beforeunload'].includes(dialog.type())
    const confirms = this.isWaiting && this.#isExpected?.(dialog.message()) === true
    if (confirms) {
      this.#isExpected = undefined
      this.#hasConfirmed = true
    } else if (!isNotice) {
      const question = JSON.stringify(dialog.message())
      const advice = this.#isExpected
        ? ', which `confirm` does not match: give whole words of it'
        : '; add `confirm` to accept'
      this.#declined ??= new Error(
        this.#hasConfirmed
          ? `the page asked a second question, ${question}, which was declined`
          : `the page asked ${question}${advice}`,
      )
    } else if (complaining.test(dialog.message())) this.#complaint ??= dialog.message()
    void (confirms || isNotice ? dialog.accept() : dialog.dismiss()).catch(() => undefined)
  }
}
