// Starts the steps that have `since` at their fault or heal, and keeps their assertions until it is their turn.
import type { Since } from '../../../harness/scenario/source-steps.ts'
import { messageOf } from '../../../harness/text/error-text.ts'
import type { Action } from './injections.ts'
import { atKey, PlanMistake } from './mistake.ts'
import type { Case, Step } from './schema.ts'
import { originOf, type Origin } from './since.ts'

export class TimedSteps implements Disposable {
  readonly #chain: readonly Case[]
  readonly #steps: Step[]
  readonly #started = new Map<
    Step,
    { assert: () => Promise<void>; abandon: (() => void) | undefined; over: AbortController }
  >()

  constructor(chain: readonly Case[]) {
    this.#chain = chain
    this.#steps = chain.flatMap(({ steps = [] }) => steps)
  }

  /** `acting` is about to inject or heal `fault`. If it heals several faults, the last one counts. */
  async start(
    { acting, fault, action }: { acting: Step; fault: Step; action: Action },
    read: (step: Step, since: Since) => Promise<unknown>,
  ): Promise<void> {
    for (const step of this.#steps) {
      const over = new AbortController()
      const defer: Since['defer'] = (assert, abandon) => void this.#started.set(step, { assert, abandon, over })
      try {
        const origin = this.#originOf(step)
        if (origin?.step !== acting || origin.action !== action.action || (origin.fault ?? fault) !== fault) continue
        this.#started.get(step)?.over.abort()
        if (action.onlyWaits) throw new PlanMistake(['since'], 'a reboot ends by itself, so write `since: fault`')
        this.#requireKnown(step, acting)
        await read(step, { ...action, step: this.#called(acting, step), signal: over.signal, defer })
      } catch (error) {
        // The mistake belongs to the later step.
        const note = `${messageOf(error)} (with \`since\`, this step reads from the ${action.action} on)`
        defer(() => Promise.reject(new PlanMistake(error instanceof PlanMistake ? error.path : [], note)))
      }
    }
  }

  /** False if the step's time counts from its own start. */
  async assert(step: Step): Promise<boolean> {
    const origin = this.#originOf(step)
    if (!origin) return false
    const { assert, over } = this.#started.get(step) ?? {}
    if (!assert) throw new PlanMistake(['since'], `use the same name here and in the \`${origin.action}\` step`)
    await assert().finally(() => over?.abort())
    return true
  }

  [Symbol.dispose](): void {
    for (const { over, abandon } of this.#started.values()) {
      over.abort()
      abandon?.()
    }
  }

  #originOf(step: Step): Origin | undefined {
    return atKey('since', () => originOf(step, this.#steps.slice(0, this.#steps.indexOf(step))))
  }

  /** A name that is given again in between would be read with its former meaning. */
  #requireKnown(step: Step, acting: Step): void {
    const between = this.#steps.slice(this.#steps.indexOf(acting) + 1, this.#steps.indexOf(step))
    const sources = JSON.stringify([step.check, step.from])
    const isUsed = (name: string): boolean =>
      [step.on ?? [], step.compare ?? []].flat().some(word => word.toLowerCase() === name.toLowerCase()) ||
      new RegExp(`HAYWIRE_(?:NODE|ADDRESS|VALUE)_${name.replaceAll('-', '_')}\\b`, 'i').test(sources)
    const late = between.flatMap(({ as, remember }) => [as ?? [], remember ?? []].flat()).find(isUsed)
    if (late !== undefined) throw new Error(`${late} gets its meaning too late`)
    if (step.as !== undefined) throw new PlanMistake(['as'], 'give that name in another step')
  }

  #called(acting: Step, step: Step): string {
    const { id, steps = [] } = this.#chain.find(one => one.steps?.includes(acting)) ?? {}
    return `${steps.indexOf(acting) + 1}${steps.includes(step) ? '' : ` (${id})`}`
  }
}
