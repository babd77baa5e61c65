// Reads the presenter's keys for the whole run, so that nothing typed before a question can answer it.
import { emitKeypressEvents, type Key } from 'node:readline'
import type { Readable } from 'node:stream'
import type { Answer, Question } from '../../harness/person.ts'
import { plain } from '../../reports/redact.ts'
import type { Screen } from '../../reports/terminal/screen.ts'
import { answerForm, type Form } from './answer-form.ts'
import type { Presenter } from './presenter.ts'

type Terminal = Readable & { setRawMode(raw: boolean): unknown }

/** It uses raw mode, because echoed input would disturb the live display. */
export function listenToKeyboard(terminal: Terminal, presenter: Presenter, screen: Screen): Disposable {
  let form: Form<Answer> | undefined
  let usualName: string | undefined
  let prompt = ''
  let typed: string[] = []
  const echo = (): void => screen.prompt(form ? prompt + typed.join('') : '')

  const enter = (): void => {
    const next = form?.next(typed.join(''))
    typed = []
    if (next?.done) {
      usualName = next.value.by
      return presenter.answer(next.value)
    }
    screen.prompt('')
    if (!next) return
    if (next.value.problem) screen.say(screen.paint('yellow', next.value.problem))
    prompt = screen.paint('cyan', `${next.value.label}: `)
    echo()
  }
  const open = (question: Question | undefined): void => {
    form = question && answerForm(question, usualName)
    enter()
  }
  const hear = (text: string | undefined, { name, ctrl }: Key): void => {
    const isEnter = name === 'return' || name === 'enter'
    // In raw mode the terminal does not turn Ctrl-C into a signal.
    if (ctrl && name === 'c') return void process.kill(process.pid, 'SIGINT')
    if (!form) return void ((isEnter || name === 'space') && presenter.emit('go on', 'terminal'))
    if (isEnter) return enter()
    // The way back from a wrong answer.
    if (name === 'escape') return open(presenter.question)
    if (name === 'backspace') typed.pop()
    else if (ctrl && name === 'u') typed = []
    else if (text && plain(text) === text) typed.push(text)
    echo()
  }

  // A lost terminal fails every read and change of mode. Its SIGHUP ends the run.
  terminal.on('error', () => undefined)
  emitKeypressEvents(terminal)
  terminal.setRawMode(true)
  terminal.on('keypress', hear)
  presenter.on('question', open)
  return {
    [Symbol.dispose]() {
      presenter.off('question', open)
      terminal.off('keypress', hear)
      terminal.setRawMode(false)
      terminal.pause()
    },
  }
}
