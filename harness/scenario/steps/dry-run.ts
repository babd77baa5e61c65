// Runs a scenario as a dry run: it reports each step and fault, and touches no cluster.
import type { Duration } from '../../time/duration.ts'
import { nodesBrokenBy, anyLease, type Fault, type FaultKind } from '../../fault.ts'
import type { InjectOptions, Lease } from '../../leases/lease.ts'
import type { Attestation } from '../../history/history.ts'
import type { Question } from '../../person.ts'
import type { Target } from '../../target/target.ts'
import { stepsCheck } from '../../history/vocabulary.ts'
import { Story, type Expectation, type Stage, type StepOptions } from './story.ts'
import { requireExpectation } from './expectation-mistakes.ts'
import { requireNoRebootConflict } from '../../leases/reboot-conflict.ts'

/** One thing that a scenario would do. */
export type DryRunEvent =
  | { does: 'stage'; stage: Stage }
  | ({ does: 'step'; title: string; byPerson?: true; for?: Duration } & StepOptions)
  | { does: 'measure'; probe: string; node: string }
  | ({ does: 'expect'; title: string; byPerson?: true } & Pick<
      Expectation<unknown>,
      'check' | 'expected' | 'rows' | 'within' | 'for' | 'action' | 'allowedMs'
    >)
  | ({ does: 'fault'; fault: Fault; undo: string } & InjectOptions)
  | { does: 'command'; command: string; timeout?: Duration; undo?: string; proof?: string }
  | { does: 'heal'; fault: Fault }
  | { does: 'hold'; length: Duration; until?: 'failover' }

type EmitEvent = (event: DryRunEvent) => void

export class RehearsedStory extends Story {
  override readonly dryRun = true
  readonly #emit: EmitEvent

  constructor(scenario: string, emit: EmitEvent) {
    super({ scenario, history: undefined as never, evidenceDir: '', signal: new AbortController().signal, without: [] })
    this.#emit = emit
  }

  override stage(stage: Stage): void {
    this.#emit({ does: 'stage', stage })
  }

  override async step<T>(title: string, body: () => Promise<T>, options?: StepOptions): Promise<T> {
    this.#emit({ does: 'step', title, ...options })
    return body()
  }

  override async pause(title: string, length: Duration): Promise<void> {
    this.#emit({ does: 'step', title, for: length })
  }

  override wouldRun(command: string, options?: { timeout?: Duration; undo?: string; proof?: string }): void {
    this.#emit({ does: 'command', command, ...options })
  }

  override async ask({ text: title, expected = title, task }: Question): Promise<Attestation> {
    const asked = { title, byPerson: true } as const
    this.#emit(task ? { does: 'step', ...asked } : { does: 'expect', ...asked, check: stepsCheck, expected })
    return { by: '', via: 'terminal' }
  }

  override async measure(probe: string, node: string): Promise<void> {
    this.#emit({ does: 'measure', probe, node })
  }

  override async expect<T>(title: string, expectation: Expectation<T>): Promise<undefined> {
    requireExpectation(title, expectation)
    const { check, expected, within, for: length, rows, action, allowedMs } = expectation
    const acting = action && { action, ...(allowedMs && { allowedMs }) }
    this.#emit({ does: 'expect', title, check, expected, within, for: length, rows, ...acting })
    return undefined
  }
}

export class RehearsedLeases {
  readonly #kinds: Readonly<Record<string, FaultKind>>
  readonly #target: Target
  readonly #emit: EmitEvent
  readonly #inForce = new Set<Fault>()
  /** the largest set of nodes that were broken at the same time */
  mostAtOnce: readonly string[] = []

  constructor(kinds: Readonly<Record<string, FaultKind>>, target: Target, emit: EmitEvent) {
    this.#kinds = kinds
    this.#target = target
    this.#emit = emit
  }

  async inject(fault: Fault, options: InjectOptions = {}): Promise<Lease> {
    const emit = this.#emit
    const undo = this.#kinds[fault.kind]?.undo(fault.parameters, fault.node, anyLease, this.#target) ?? 'unknown fault'
    requireNoRebootConflict(fault, [...this.#inForce], this.#kinds)
    this.#inForce.add(fault)
    const broken = nodesBrokenBy([...this.#inForce], this.#kinds, this.#target)
    if (broken.length > this.mostAtOnce.length) this.mostAtOnce = broken
    emit({ does: 'fault', fault, undo, ...options })
    let healed = false
    const heal = async (): Promise<void> => {
      if (!healed) emit({ does: 'heal', fault })
      healed = true
      this.#inForce.delete(fault)
    }
    return {
      id: anyLease,
      fault,
      said: '',
      saidAtHeal: '',
      heal,
      [Symbol.asyncDispose]: heal,
      hold: async (length, _, options) => emit({ does: 'hold', length, ...options }),
    }
  }
}
