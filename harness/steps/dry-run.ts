// Runs a scenario as a dry run: it reports each step and fault, and touches no cluster.
import type { Duration } from '../time/duration.ts'
import { nodesBrokenBy, type Fault, type FaultKind } from '../fault.ts'
import type { InjectOptions, Lease } from '../leases/lease.ts'
import type { Target } from '../target.ts'
import { Story, type Expectation, type Stage } from './story.ts'

/** One thing that a scenario would do. */
export type DryRunEvent =
  | { does: 'stage'; stage: Stage }
  | { does: 'step'; title: string }
  | { does: 'measure'; probe: string; node: string }
  | ({ does: 'expect'; title: string } & Pick<Expectation<unknown>, 'check' | 'expected' | 'rows' | 'within' | 'for'>)
  | { does: 'fault'; fault: Fault; by: string | undefined; undo: string; atOnce?: boolean }
  | { does: 'heal'; fault: Fault }
  | { does: 'hold'; length: Duration }

type Tell = (event: DryRunEvent) => void

export class RehearsedStory extends Story {
  override readonly dryRun = true
  readonly #tell: Tell

  constructor(scenario: string, tell: Tell) {
    super({ scenario, history: undefined as never, evidenceDir: '', signal: new AbortController().signal, without: [] })
    this.#tell = tell
  }

  override stage(stage: Stage): void {
    this.#tell({ does: 'stage', stage })
  }

  override async step<T>(title: string, body: () => Promise<T>): Promise<T> {
    this.#tell({ does: 'step', title })
    return body()
  }

  override async measure(probe: string, node: string): Promise<void> {
    this.#tell({ does: 'measure', probe, node })
  }

  override async expect<T>(
    title: string,
    { check, expected, within, for: length, rows }: Expectation<T>,
  ): Promise<undefined> {
    this.#tell({ does: 'expect', title, check, expected, within, for: length, rows })
    return undefined
  }
}

export class RehearsedLeases {
  readonly #kinds: Readonly<Record<string, FaultKind>>
  readonly #target: Target
  readonly #tell: Tell
  readonly #inForce = new Set<Fault>()
  /** the largest set of nodes that were broken at the same time */
  mostAtOnce: readonly string[] = []

  constructor(kinds: Readonly<Record<string, FaultKind>>, target: Target, tell: Tell) {
    this.#kinds = kinds
    this.#target = target
    this.#tell = tell
  }

  async inject(fault: Fault, { atOnce }: InjectOptions = {}): Promise<Lease> {
    const tell = this.#tell
    const undo = this.#kinds[fault.kind]?.undo(fault.parameters, fault.node, 'LEASE', this.#target) ?? 'unknown fault'
    this.#inForce.add(fault)
    const broken = nodesBrokenBy([...this.#inForce], this.#kinds)
    if (broken.length > this.mostAtOnce.length) this.mostAtOnce = broken
    tell({ does: 'fault', fault, by: this.#kinds[fault.kind]?.by?.(fault.parameters, fault.node), undo, atOnce })
    let healed = false
    const heal = async (): Promise<void> => {
      if (!healed) tell({ does: 'heal', fault })
      healed = true
      this.#inForce.delete(fault)
    }
    return {
      id: 'LEASE',
      fault,
      said: '',
      saidAtHeal: '',
      heal,
      [Symbol.asyncDispose]: heal,
      hold: async (length: Duration) => tell({ does: 'hold', length }),
    }
  }
}
