// Records every question and answer of a check, and gives them out only masked.
import { randomUUID } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { AccessError } from '../../../harness/access.ts'
import type { PageState } from '../../../harness/access/browser/trail.ts'
import { textsIn } from '../../../harness/access/secrets.ts'
import { currentTest, type Kept, type Question, type Tape, type Unread } from '../../../harness/tape.ts'
import { textOf } from '../../../harness/text/error-text.ts'
import { savedPage, type Exchange, type SavedCheck } from './format.ts'
import { maskedAnswer, maskedAsk, maskedPage, without } from './masking.ts'
import { UnjudgedWords } from './unjudged.ts'
import type { JudgedRead } from '../../../harness/sources/judge.ts'

interface Asked {
  during: string | undefined
  question: Question
  /** absent until the answer has come */
  outcome?: Kept | { error: unknown }
}

/** A shorter secret of an answer may be an ordinary word, so it is masked only in that answer. */
const maskedEverywhereFrom = 8

export class Recorder implements Tape {
  readonly isReplay = false
  readonly mark = randomUUID()
  /** all that were read, sent or received */
  readonly secrets = new Set<string>()
  readonly #asked: Asked[] = []
  readonly #reads: JudgedRead[] = []
  readonly #unread: (Unread & Pick<Asked, 'during'>)[] = []
  readonly #names: string[]

  /** `names` are no secrets, although a load balancer's cookie may have one as its value. */
  constructor(names: string[]) {
    this.#names = names
  }

  get position(): number {
    return this.#asked.length
  }

  async answer<T>(question: Question, ask: () => Promise<T>, keep: (answer: T) => Kept): Promise<T> {
    const asked: Asked = { during: currentTest(), question }
    this.#asked.push(asked)
    const answer = await ask().catch((error: unknown) => {
      asked.outcome = { error }
      throw error
    })
    const kept = keep(answer)
    const secrets = (kept.secrets ?? []).filter(secret => !this.#names.includes(secret))
    asked.outcome = { ...kept, secrets }
    for (const secret of secrets) if (secret.length >= maskedEverywhereFrom) this.secrets.add(secret)
    return answer
  }

  fact<T>(question: Question, ask: () => T | undefined): T | undefined {
    const answer = ask()
    if (answer !== undefined) this.#asked.push({ during: currentTest(), question, outcome: { answer } })
    return answer
  }

  secret(question: Question, read: () => string): string {
    try {
      const secret = read()
      this.secrets.add(secret)
      return secret
    } catch (error) {
      this.#asked.push({ during: currentTest(), question, outcome: { error } })
      throw error
    }
  }

  unread(unread: Unread): void {
    this.#unread.push({ ...unread, during: currentTest() })
  }

  readonly judged = (read: JudgedRead): void => void this.#reads.push(read)

  /**
   * Known secrets go first, because a pattern might mask only a part of one. The words of `known` are not masked for
   * being unjudged. A built-in product's own outputs are parsed whole, except for what a reading has left unread.
   */
  masked({
    known,
    isBuiltIn,
  }: {
    known: unknown
    isBuiltIn: boolean
  }): Pick<SavedCheck, 'mark' | 'exchanges' | 'pages'> {
    const pages: SavedCheck['pages'] = []
    const exchanges: Exchange[] = []
    const latest = new Map<string, { exchange: Exchange; outcome: string }>()
    const all = this.#asked.map(exchangeOf)
    const isUsers = ({ during = '' }: Exchange): boolean => !isBuiltIn || /^(?:checks|inSync)\./.test(during)
    const bodies = all.filter(isUsers).flatMap(({ answer }) => (Object(answer) as { body?: string }).body ?? [])
    const unjudged = new UnjudgedWords(this.#reads, bodies, known)
    const maskings = all.map(exchange => {
      const texts = textsIn(exchange.answer)
      const unread = this.#unread.filter(
        ({ during, within = '' }) => during === exchange.during && texts.some(text => text.includes(within)),
      )
      return unjudged.in(isUsers(exchange) ? exchange.answer : undefined, unread)
    })
    for (const [index, { during, at, ask, only, ...raw }] of without([...this.secrets], all).entries()) {
      const { shows, status }: PageState = Object(raw.answer)
      const page = shows && placeOf(savedPage(maskedPage(shows)), pages)
      const question = { during, at, ask: maskedAsk({ at, ask }), only }
      const outcome = page === undefined ? maskedAnswer(raw, this.mark, maskings[index]) : { answer: { status }, page }
      const [key, same] = [JSON.stringify(question), JSON.stringify(outcome, withoutDuration)]
      const before = latest.get(key)
      if (before?.outcome === same) before.exchange.times = (before.exchange.times ?? 1) + 1
      else {
        const exchange = { ...question, ...outcome }
        exchanges.push(exchange)
        latest.set(key, { exchange, outcome: same })
      }
    }
    return { mark: this.mark, exchanges, pages }
  }
}

/** Adds the page unless an equal one is there. */
function placeOf<Page>(page: Page, pages: Page[]): number {
  const place = pages.findIndex(other => isDeepStrictEqual(other, page))
  return place < 0 ? pages.push(page) - 1 : place
}

function exchangeOf({ during, question: { at, ask, only }, outcome }: Asked): Exchange {
  const ended = outcome ?? { error: new AccessError('timeout', `${at} gave no answer`) }
  if ('error' in ended) {
    const { error } = ended
    const name = error instanceof Error ? error.name : 'Error'
    const kind = error instanceof AccessError ? error.kind : undefined
    return { during, at, ask, error: { name, message: textOf(error), kind } }
  }
  const { answer, isWhole, secrets = [] } = ended
  return { during, at, ask, ...(!isWhole && { only }), ...without(secrets, { answer }) }
}

function withoutDuration(key: string, value: unknown): unknown {
  return key === 'tookMs' ? undefined : value
}
