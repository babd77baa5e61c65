// Collects what goes wrong in a scenario, so that its later stages still run.
import { AccessError } from '../../harness/access.ts'
import { messageOf } from '../../harness/text/error-text.ts'
import { NotObserved } from '../../harness/time/eventually.ts'
import { ExpectationFailed } from '../../harness/scenario/steps/story.ts'
import { Foregone } from './stop-early.ts'

export class Problems {
  /** Why the body ended early. A broken invariant may also set it during the heal and the recovery. */
  bodyError: unknown
  /** the failures of the runner's own work, which make the scenario inconclusive */
  readonly ofRunner: string[] = []

  /** Notes a failure instead of rejecting. */
  async attempt(what: string, work: () => Promise<unknown>): Promise<void> {
    try {
      await work()
    } catch (error) {
      this.ofRunner.push(`${what}: ${messageOf(error)}`)
    }
  }

  get hasEndedEarly(): boolean {
    return this.bodyError !== undefined
  }

  /** The error that the scenario's result names, if any. */
  get error(): unknown {
    return this.bodyError ?? (this.ofRunner.length > 0 ? new Error(this.ofRunner.join('; ')) : undefined)
  }

  /** Whether a failed check or assertion ended the body, and not an error. */
  get hasFailed(): boolean {
    return this.bodyError instanceof ExpectationFailed || this.bodyError instanceof Foregone
  }

  /** What went wrong besides such a failure. */
  get doubt(): string | undefined {
    return this.hasEndedEarly && !this.hasFailed ? messageOf(this.bodyError) : this.ofRunner.join('; ') || undefined
  }

  /** Set if the only problem is that requests in flight were lost with a network interface of this host. */
  get droppedByHost(): string | undefined {
    if (this.ofRunner.length > 0) return undefined
    const cause = this.bodyError instanceof NotObserved ? this.bodyError.blind : this.bodyError
    return cause instanceof AccessError && cause.kind === 'host-changed' ? cause.message : undefined
  }
}
