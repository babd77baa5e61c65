// Answers the questions of a check from a saved one. It never guesses: a question without an answer is not recorded.
import { AccessError } from '../../../harness/access.ts'
import { currentTest, missing, type Question, type Tape } from '../../../harness/tape.ts'
import { NotObserved } from '../../../harness/time/eventually.ts'
import { oneLine, redacted } from '../../../reports/redact.ts'
import { advice } from '../reachable.ts'
import { phrasesOf, type Exchange, type SavedCheck } from './format.ts'
import { maskedAsk } from './masking.ts'

const quotedLines = 3
const quotedCharacters = 200

export class Player implements Tape {
  readonly isReplay = true
  readonly mark: string
  position = 0
  readonly #pages: SavedCheck['pages']
  readonly #exchanges: Map<string, Exchange[]>
  readonly #changedAmong: (keys: string[]) => string | undefined
  readonly #played = new Map<string, number>()

  /** `changedAmong` names the first of these keys in which the target differs from the saved one. */
  constructor({ mark, exchanges, pages }: SavedCheck, changedAmong: (keys: string[]) => string | undefined) {
    this.mark = mark
    this.#pages = pages
    this.#exchanges = Map.groupBy(exchanges, ({ at, ask }) => `${at}\n${ask}`)
    this.#changedAmong = changedAmong
  }

  async answer<T>(question: Question): Promise<T> {
    const changed = this.#changedAmong(question.dependsOn ?? [])
    const exchange = changed === undefined ? this.#next(question) : undefined
    if (!exchange) {
      const condition = changed === undefined ? '' : ` with this \`${changed}\``
      throw missing(`answer of ${question.at}${condition} to: ${nameOf(question)}`)
    }
    if (exchange.error) throw revived(exchange.error)
    const page = this.#pages[exchange.page ?? -1]
    return (page ? { ...Object(exchange.answer), shows: phrasesOf(page) } : structuredClone(exchange.answer)) as T
  }

  fact<T>(question: Question): T | undefined {
    return this.#next(question)?.answer as T | undefined
  }

  secret(question: Question): string {
    const error = this.#next(question)?.error
    if (error) throw revived(error)
    return redacted
  }

  /** The answers that this test got, in their order, or else those of any test. The last one repeats. */
  #next(question: Question): Exchange | undefined {
    const test = currentTest()
    const key = `${question.at}\n${maskedAsk(question)}`
    const all = this.#matching(key).filter(({ only }) => only === undefined || only === question.only)
    const own = all.filter(({ during }) => during === test)
    const exchanges = own.length > 0 ? own : all
    const played = this.#played.get(`${test}\n${key}`) ?? 0
    this.#played.set(`${test}\n${key}`, played + 1)
    let before = 0
    for (const exchange of exchanges) {
      before += exchange === exchanges.at(-1) ? 1 : (exchange.times ?? 1)
      if (played >= before) continue
      this.position += 1
      return exchange
    }
    return exchanges.at(-1)
  }

  /** A password that is an ordinary word was masked in Haywire's own commands and requests too. */
  #matching(key: string): Exchange[] {
    const known = this.#exchanges.get(key)
    if (known) return known
    for (const word of new Set(key.match(/\w+/g))) {
      const masked = this.#exchanges.get(key.replaceAll(word, redacted))
      if (masked) return masked
    }
    return []
  }
}

function nameOf(question: Question): string {
  const ask = maskedAsk(question)
  const line = oneLine(question.called ?? (ask.split('\n').length > quotedLines ? 'its script' : ask))
  return line.length > quotedCharacters ? `${line.slice(0, quotedCharacters)}…` : line
}

function revived({ name, message, kind = '' }: NonNullable<Exchange['error']>): Error {
  if (Object.hasOwn(advice, kind)) return new AccessError(kind as AccessError['kind'], message)
  return Object.assign(name === 'NotObserved' ? new NotObserved('', [], undefined) : new Error(), { name, message })
}
