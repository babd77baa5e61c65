// Sends SSM's login form, and tells a wrong password from a server that is failing.
import type { Response } from 'playwright-core'
import type { PageReader } from '../../../access/browser/page-reader.ts'
import type { Seen } from '../../../access/browser/page-query.ts'
import { NoPage } from '../../../access/browser/tab.ts'
import { loginComplaint } from '../../../text/word-lists.ts'
import { NotObserved } from '../../../time/eventually.ts'
import { limited } from '../../../time/deadline.ts'
import type { SsmTarget } from '../target.ts'
import { anyOf, wordingFor, type SsmWording } from '../labels.ts'
import { isWorkspace } from './pages/workspace.ts'
import { productTrial } from '../../../access/password-trial.ts'
import { fillLoginForm, GuiLogin, type LoginAnswer, type LoginTurn } from '../../../access/browser/gui-login.ts'

/** Password hashing is deliberately slow, and a busy server handles logins one at a time. */
export const logInWithin = '10s'

/** `error` is the timeout that ended the wait for the workspace. */
type Answer = LoginAnswer & { error?: unknown }

export class SsmLogin {
  readonly #gui: SsmTarget['gui']
  readonly #words: SsmWording
  readonly #pageLimitMs: number
  readonly #login: GuiLogin
  /** The status of the response to the last POST. */
  #sentStatus = 0

  constructor(target: SsmTarget, pageLimitMs: number) {
    const { gui } = target
    this.#gui = gui
    this.#words = wordingFor(target)
    this.#pageLimitMs = pageLimitMs
    this.#login = new GuiLogin({
      trial: signal => productTrial(target, { ...gui, at: 'GUI', place: gui.url }, signal),
      rejectionIsFinal: true,
    })
  }

  /** Call it with every response that the page gets. */
  noteResponse(response: Response): void {
    if (response.request().method() === 'POST') this.#sentStatus = response.status()
  }

  /** Rejects with NoPage if the product refuses the login. */
  async logIn(reader: PageReader, signal: AbortSignal): Promise<void> {
    const answer = await this.#login.attempt(turn => this.#send(reader, turn, signal), signal)
    if (answer.verdict === 'unexplained') throw answer.error
    if (answer.verdict !== 'accepted') throw new NoPage(answer.why)
  }

  async #send(reader: PageReader, { isFirst }: LoginTurn, signal: AbortSignal): Promise<Answer> {
    const labels = { username: anyOf(this.#words.username), password: anyOf(this.#words.password) }
    const refusal = (why: string): string => `the product refuses the login of ${this.#gui.username}: ${why}`
    // A 5xx page says nothing about the password.
    const asksAgain = (seen: Seen): boolean => this.#sentStatus < 500 && seen.field(labels.password) !== undefined
    const answerIn = (seen: Seen): Answer | undefined => {
      if (isWorkspace(seen, this.#words)) return { verdict: 'accepted' }
      const complaint = asksAgain(seen) ? seen.told('alert').join(' ') : ''
      return complaint === '' ? undefined : { verdict: 'rejected', why: refusal(complaint) }
    }
    using limit = limited(this.#pageLimitMs * 3, signal)
    await fillLoginForm(reader, labels, this.#gui, limit.signal)
    await reader.send(anyOf(this.#words.logIn), limit.signal, { answeredWithin: logInWithin })
    try {
      return await reader.until('the workspace after login', answerIn, limit.signal)
    } catch (error) {
      // On a busy host, either timeout may fire first.
      const isLate = error instanceof NotObserved || limit.expired
      using deadline = limited(this.#pageLimitMs, signal)
      const seen = isLate ? await reader.look(deadline.signal).catch(() => undefined) : undefined
      if (!seen || !asksAgain(seen)) throw error
      const isRejection = this.#sentStatus === 401 || seen.phrases.some(({ text }) => loginComplaint.test(text))
      return isFirst && isRejection
        ? { verdict: 'rejected', why: refusal('the username or the password is wrong') }
        : { verdict: 'unexplained', why: refusal('it asks for the password again'), error }
    }
  }
}
