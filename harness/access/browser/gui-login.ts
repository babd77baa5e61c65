// Logs in to a GUI without locking the account. Each GUI sends its form and says what the answer means; this decides
// whether the password may be sent.
import type { SecretRef } from '../../target/target.ts'
import { noTrial, type PasswordTrial } from '../password-trial.ts'
import { readSecret } from '../secrets.ts'
import type { TextPattern } from './page-query.ts'
import type { PageReader } from './page-reader.ts'

export type LoginAnswer =
  | { verdict: 'accepted' }
  /** the product blames the username or the password */
  | { verdict: 'rejected'; why: string }
  /** a refusal that a wrong password and a failing server would both cause */
  | { verdict: 'unexplained'; why: string }
  /** a failure that says nothing about the password, as does any error that is thrown */
  | { verdict: 'undecided'; why: string }

/** The password is held back: it is taken to be wrong, or too many logins with it got no answer. */
type Withheld = { verdict: 'barred'; why: string } | { verdict: 'unanswered'; why: string }

export interface LoginTurn {
  /** whether the password is yet to be proven at this place */
  isFirst: boolean
  /** Counts a form as sent. For a GUI whose rejection may look like no answer at all. */
  sent(): void
}

interface LoginOptions {
  /** the trial that all logins with this password share; omit it if the password is proven in another way */
  trial?: (signal: AbortSignal) => Promise<PasswordTrial>
  /** A rejection bars even a password that has worked. Leave it off if a node that is starting rejects a right one. */
  rejectionIsFinal?: boolean
}

/** One login without a clear answer may be a failover. Products commonly lock an account at the third failure. */
const maxUnclearLogins = 2

export class GuiLogin {
  readonly #options: LoginOptions
  #rejection: string | undefined
  #unexplained = 0
  #sent = 0

  constructor(options: LoginOptions) {
    this.#options = options
  }

  /** Calls `send` when it is this login's turn, unless the password must be held back, and remembers the answer. */
  async attempt<Answer extends LoginAnswer>(
    send: (turn: LoginTurn) => Promise<Answer>,
    signal: AbortSignal,
  ): Promise<Answer | Withheld> {
    if (this.#rejection !== undefined) return { verdict: 'barred', why: this.#rejection }
    using trial = (await this.#options.trial?.(signal)) ?? noTrial
    if (trial.refusal !== undefined) return { verdict: 'barred', why: trial.refusal }
    if (trial.isFirst && this.#sent >= maxUnclearLogins)
      return { verdict: 'unanswered', why: `gave no answer to ${maxUnclearLogins} logins, so it is not tried again` }

    const answer = await send({ isFirst: trial.isFirst, sent: () => void (this.#sent += 1) })
    if (answer.verdict === 'accepted') {
      trial.accepted()
      this.#unexplained = 0
    } else if (answer.verdict === 'rejected') this.#reject(answer.why, trial)
    else if (answer.verdict === 'unexplained' && (this.#unexplained += 1) >= maxUnclearLogins) {
      this.#reject(answer.why, trial)
      return { verdict: 'barred', why: answer.why }
    }
    return answer
  }

  #reject(why: string, trial: PasswordTrial): void {
    trial.rejected(why)
    if (this.#options.rejectionIsFinal) this.#rejection = why
  }
}

export async function fillLoginForm(
  reader: PageReader,
  labels: { username: TextPattern; password: TextPattern },
  { username, password }: { username: string; password: SecretRef },
  signal: AbortSignal,
): Promise<void> {
  await reader.fill(labels.username, username, signal)
  await reader.fill(labels.password, readSecret(password), signal)
}
