// Follows one command on a terminal to its end: it turns pages, answers questions, and collects the lines.
import { AccessError } from '../../access.ts'
import type { NodeConsole } from '../../target/target.ts'
import { withoutSecrets } from '../../text/secrets-in-text.ts'
import { consoleDenial } from '../../text/word-lists.ts'
import { questionIn, standsMs, unexpected } from '../questions.ts'
import { answersTo, keysOf, type Answer } from './answers.ts'
import { beforeLastMessages } from './log-lines.ts'
import { pagerIn } from './pagers.ts'
import type { Shown } from './screen.ts'
import { standing, type Reaction, type Terminal } from './terminal.ts'

export interface ExchangeRules extends Pick<NodeConsole, 'pager' | 'singleKey'> {
  /** who asks, for messages */
  called: string
  answers: Answer[]
  /** the answers that have confirmed a question */
  used: Set<Answer>
  /** the secrets that this console has rejected. Typing one again could lock the account */
  rejected: Set<string>
  /** what was typed. Its echo is no question */
  command?: string | undefined
  isAction?: boolean | undefined
  /** answered questions stay in the output, except those for secrets */
  keepsQuestions?: boolean | undefined
}

/** Its result is the lines of the exchange, or undefined if that goes on. */
export type Ending = Reaction<string[] | undefined>

/** How far Haywire is in finding out whether a one-key answer needs Enter. */
type Doubt = 'typed' | 'erasing' | 'not erased'

const shownLines = 5

export class Exchange {
  readonly #terminal: Terminal
  readonly #rules: ExchangeRules
  readonly #secrets: { answer: Answer; question: string; line: number }[] = []
  /** what the screen showed before the last keys */
  #earlier: Shown = { lines: [], last: '' }
  /** the question that the last keys answered */
  #answered: { question: string; answer: Answer; doubt?: Doubt | undefined } | undefined

  constructor(terminal: Terminal, rules: ExchangeRules) {
    this.#terminal = terminal
    this.#rules = rules
  }

  /** The end of the screen, quoted for a message. */
  get lastLines(): string {
    const { lines, last } = this.#whole(this.#terminal.shown, true)
    const shown = [...lines, last].flatMap(line => line.trim() || []).slice(-shownLines)
    const masked = this.#secrets.reduce((text, { answer }) => text.replaceAll(answer.text, '…'), shown.join('\n'))
    const quoted = withoutSecrets(masked)
      .split('\n')
      .map(line => JSON.stringify(line))
    const advice = this.#answered?.doubt === undefined ? '' : ' (if its answer needs Enter, set `singleKey: false`)'
    return shown.length === 0 ? 'nothing' : quoted.join(', ').slice(-1000) + advice
  }

  /** The lines up to the ending, or up to the end of the session. */
  async until(endingIn: (shown: Shown) => Ending | undefined, signal: AbortSignal): Promise<string[]> {
    for (;;) {
      const { hasEnded } = this.#terminal
      const ended = await this.#terminal.when(shown => this.#reactionTo(shown, endingIn), signal)
      if (!ended && !hasEnded) continue
      const { lines, last } = this.#whole(this.#terminal.shown)
      for (const { answer, line } of this.#secrets)
        if (consoleDenial.test(lines.slice(line, line + 3).join('\n'))) this.#rules.rejected.add(answer.text)
      return ended ?? (last === '' ? lines : [...lines, last])
    }
  }

  #reactionTo(fresh: Shown, endingIn: (shown: Shown) => Ending | undefined): Ending | undefined {
    const { answers, command, pager: own, isAction = false } = this.#rules
    const answered = this.#answered
    if (answered && fresh.lines.length === 0) {
      const { doubt, answer, question } = answered
      const showsKey = fresh.last.replace(question.trim(), '').trim() !== ''
      if (doubt === 'erasing' && !showsKey) return { afterMs: standing.likely, act: () => this.#typeLine(answer) }
      if (this.#isEchoOfAnswer(fresh.last))
        return showsKey && (doubt === 'typed' || doubt === 'erasing')
          ? { afterMs: standing.key, act: () => this.#tryErasing(doubt) }
          : undefined
    }
    const whole = this.#whole(fresh)
    const ending = endingIn(whole)
    if (ending?.afterMs === standing.known) return ending
    const { lines, last } = beforeLastMessages(whole)
    const line = last.trim()
    const isEcho = lines.length === 0 && command?.startsWith(line)
    if (line === '' || isEcho || lines.length < this.#earlier.lines.length) return ending
    const messages = whole.lines.slice(lines.length + 1).filter(Boolean)
    const pager = pagerIn({ lines, last }, own, isAction)
    if (pager) {
      const page = { ...pager.page, lines: [...pager.page.lines, ...messages] }
      return { afterMs: pager.isCertain ? standing.known : standing.likely, act: () => this.#type(pager.key, page) }
    }
    if (answersTo(line, answers).length > 0)
      return { afterMs: standing.likely, act: () => this.#answer(last, [...lines, ...messages]) }
    return ending ?? (questionIn(line) === undefined ? undefined : { afterMs: standsMs, act: () => this.#refuse(line) })
  }

  #answer(question: string, lines: string[]): undefined {
    const { answers, used, rejected, singleKey } = this.#rules
    const line = question.trim()
    const fitting = answersTo(line, answers)
    for (const earlier of this.#secrets) if (earlier.question === line) rejected.add(earlier.answer.text)
    if (fitting.some(({ text }) => rejected.has(text)))
      throw new AccessError('question', `${this.#terminal.name}: the console has rejected the answer to "${line}"`)
    const answer = fitting.find(one => !used.has(one) && !this.#secrets.some(typed => typed.answer === one))
    if (!answer)
      return this.#refuse(line, '. An answer counts once: to confirm this too, add other words of it to `answers`')
    if (answer.isSecret) this.#secrets.push({ answer, question: line, line: lines.length })
    for (const one of fitting) if (!one.isSecret) used.add(one)
    const { keys, inDoubt } = keysOf(answer, line, singleKey)
    this.#type(keys, { lines, last: '' })
    this.#answered = { question, answer, doubt: inDoubt && 'typed' }
    return undefined
  }

  /** A console that waits for Enter and one that is busy look alike, but only the first takes its key back. */
  #tryErasing(doubt: Doubt): undefined {
    this.#answered &&= { ...this.#answered, doubt: doubt === 'typed' ? 'erasing' : 'not erased' }
    if (doubt === 'typed') this.#terminal.backspace()
  }

  #typeLine({ text }: Answer): undefined {
    this.#answered &&= { ...this.#answered, doubt: undefined }
    this.#terminal.type(`${text}\r`)
  }

  #type(keys: string, earlier: Shown): undefined {
    this.#earlier = earlier
    this.#answered = undefined
    this.#terminal.type(keys)
  }

  #refuse(line: string, advice = ''): never {
    throw new AccessError('question', unexpected(this.#rules.called, line).message + advice)
  }

  /** All that the command has shown. */
  #whole(fresh: Shown, keepsQuestions = this.#rules.keepsQuestions): Shown {
    const [first, ...others] = [...fresh.lines, fresh.last]
    const answered = this.#answered
    const isEcho = others.length > 0 && this.#isEchoOfAnswer(first)
    const question = answered && keepsQuestions && !answered.answer.isSecret && answered.question + answered.answer.text
    const lines = this.#earlier.lines.concat(question || [], isEcho ? [] : this.#earlier.last + first, others)
    return { last: lines.pop() ?? '', lines }
  }

  /** A line editor may draw the question again before it. */
  #isEchoOfAnswer(line: string): boolean {
    if (!this.#answered) return false
    const { question, answer } = this.#answered
    const echo = line.replace(question.trim(), '').trim()
    if (echo === '') return line.trim() === ''
    return /^\*+$/.test(echo) || answer.text.startsWith(echo)
  }
}
