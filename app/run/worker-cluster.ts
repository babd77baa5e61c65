// A worker's cluster, reused from run to run until a different one is needed or its health is in doubt.
import { whileWaiting } from '../../reports/terminal/waiting.ts'
import { ExitError, exitCodes, gravest, type ExitCode } from '../exit.ts'
import type { OpenTarget, UpOptions, UpTarget } from '../targets/open-target.ts'

export class WorkerCluster {
  /** the exit code if a cluster could not be removed */
  trouble: ExitCode = exitCodes.pass
  /** the last run may have left the cluster unhealthy */
  inDoubt = false
  readonly #options: Omit<UpOptions, 'wanted'>
  #up: { target: UpTarget; of: OpenTarget } | undefined

  constructor(options: Omit<UpOptions, 'wanted'>) {
    this.#options = options
  }

  get up(): UpTarget | undefined {
    return this.#up?.target
  }

  async for(
    { target, wanted }: { target: OpenTarget; wanted: string[] },
    signal = this.#options.signal,
  ): Promise<UpTarget> {
    if (this.#up && !target.real && (this.inDoubt || this.#up.of !== target)) await this.remove()
    this.#up ??= { target: await bringUp(target, { ...this.#options, wanted, signal }), of: target }
    this.inDoubt = false
    return this.#up.target
  }

  /** A failed removal is reported without discarding the verdicts. */
  async remove(): Promise<void> {
    const former = this.#up
    this.#up = undefined
    try {
      await former?.target.down()
    } catch (error) {
      if (!(error instanceof ExitError)) throw error
      this.#options.say(`haywire: ${error.message}`)
      this.trouble = gravest([this.trouble, error.code])
    }
  }
}

/** Starts a twin, or connects to a real cluster. */
export function bringUp(target: OpenTarget, options: UpOptions): Promise<UpTarget> {
  return whileWaiting(target.up(options), `${target.name} to ${target.real ? 'answer' : 'start'}`, options.say)
}
