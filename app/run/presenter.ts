// The person who attends a run: they continue it after a pause and answer its questions, at the keyboard or dashboard.
import { EventEmitter } from 'node:events'
import type { Answer } from '../../harness/person.ts'
import type { FromPresenter, OpenQuestion } from '../scenario/pauses.ts'

export class Presenter extends EventEmitter<{ 'go on': [FromPresenter]; question: [OpenQuestion | undefined] }> {
  #question: OpenQuestion | undefined

  get question(): OpenQuestion | undefined {
    return this.#question
  }

  /** Opens a question, or withdraws the open one. */
  ask(question: OpenQuestion | undefined): void {
    this.#question = question
    this.emit('question', question)
  }

  /** The first answer closes the question everywhere. */
  answer(answer: Answer): void {
    if (this.#question) this.emit('go on', { pause: this.#question.pause, answer })
    this.ask(undefined)
  }
}
