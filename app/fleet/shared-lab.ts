// Lets a run's processes confirm that they still own a shared cluster before they inject or heal a fault.
import { textOf } from '../../harness/text/error-text.ts'
import type { Ownership } from '../../harness/leases/ownership.ts'
import type { RunContext } from '../../harness/run-context.ts'
import { fleetUrl, openDatabase, type Database } from './database.ts'
import { holdSeconds, holdToHeal, renewHold, type Hold } from './labs.ts'
import { packed } from './left-behind.ts'
import { userAccount } from '../../harness/host/user.ts'

/** How often the journal is checked for changes to publish to the fleet. */
const pollEveryMs = 500
/** Four renewals per hold, so that three may fail. */
export const renewEveryMs = (holdSeconds * 1000) / 4

/** The login name that reservations use, also under sudo. */
export function person(): string {
  return process.env.SUDO_USER || userAccount().username
}

export class SharedLab implements Ownership, AsyncDisposable {
  readonly #context: RunContext
  readonly #database: Database
  /** the hold that the run started with */
  readonly #hold: Hold
  /** the hold used for healing; a new one if the lab was lost and is free again */
  #healsUnder: Hold
  #told = ''
  #toldAtMs = 0
  #turn: Promise<unknown> = Promise.resolve()
  #following: NodeJS.Timeout | undefined
  #healing: NodeJS.Timeout | undefined

  private constructor(context: RunContext, epoch: number) {
    this.#context = context
    this.#hold = { lab: context.target.name, epoch }
    this.#healsUnder = this.#hold
    this.#database = openDatabase(undefined, { connections: 1 })
  }

  /** Returns undefined if the cluster is not shared. */
  static of(context: RunContext): SharedLab | undefined {
    return context.epoch === undefined || fleetUrl() === undefined ? undefined : new SharedLab(context, context.epoch)
  }

  async confirm(): Promise<void> {
    const { lab } = this.#hold
    const ours = await this.#tell().catch((cause: unknown) => {
      throw new Error(`cannot check in the fleet's database that this run still holds ${lab}: ${textOf(cause)}`, {
        cause,
      })
    })
    if (!ours) throw new Error(`this run no longer holds ${lab}: someone else has taken it`)
  }

  /** If the database is unreachable, no other owner is known, so this run undoes its own faults. */
  async successor(): Promise<string | undefined> {
    const answer = await holdToHeal(this.#database, this.#healsUnder, person()).catch(() => this.#healsUnder)
    if ('holder' in answer) return answer.holder
    this.#healsUnder = answer
    // Undoing one fault may take minutes.
    this.#healing ??= setInterval(
      () => void renewHold(this.#database, this.#healsUnder).catch(() => undefined),
      renewEveryMs,
    ).unref()
    return undefined
  }

  /** Keeps publishing the journal. Calls `lost` once if someone else takes the lab. */
  follow(lost: () => void): void {
    // Poll one at a time, so that during a database outage a fault is refused instead of queuing behind many polls.
    const poll = async (): Promise<void> => {
      const ours = await this.#tell({ onlyIfChanged: true }).catch(() => true)
      if (!ours) lost()
      else if (this.#following) this.#following = setTimeout(() => void poll(), pollEveryMs).unref()
    }
    this.#following = setTimeout(() => void poll(), pollEveryMs).unref()
  }

  async [Symbol.asyncDispose](): Promise<void> {
    clearInterval(this.#healing)
    const followed = this.#following
    clearTimeout(followed)
    this.#following = undefined
    if (followed) await this.#tell({ onlyIfChanged: true }).catch(() => undefined)
    await this.#database[Symbol.asyncDispose]()
  }

  /** Serializes the updates, so that an older journal never replaces a newer one. */
  #tell({ onlyIfChanged = false } = {}): Promise<boolean> {
    const telling = this.#turn.then(async () => {
      const left = packed(this.#context)
      const text = left?.journal ?? ''
      if (onlyIfChanged && text === this.#told && performance.now() - this.#toldAtMs < renewEveryMs) return true
      const ours = await renewHold(this.#database, this.#hold, { behind: left })
      this.#told = text
      this.#toldAtMs = performance.now()
      return ours
    })
    this.#turn = telling.catch(() => undefined)
    return telling
  }
}
