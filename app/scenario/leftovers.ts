// Tracks the changes that no lease undoes: objects that a scenario creates, and nodes that it removes permanently.
import type { Journal } from '../../harness/leases/journal.ts'
import type { Target } from '../../harness/target/target.ts'

export class Leftovers {
  readonly #target: Pick<Target, 'nodes' | 'workload'>
  readonly #journal: Pick<Journal, 'append'>
  readonly #made: string[] = []
  readonly #destroying = new Set<string>()
  readonly #apart = new Set<string>()

  constructor(target: Pick<Target, 'nodes' | 'workload'>, journal: Pick<Journal, 'append'>) {
    this.#target = target
    this.#journal = journal
  }

  /** Call it before creating the objects, so that the guardian removes them if this process dies. */
  willMake(prefix: string): void {
    if (this.#target.workload?.cleanUp !== 'remove') return
    this.#made.push(prefix)
    this.#journal.append({ type: 'accounts', phase: 'begun', by: 'harness', prefix }, { durable: true })
  }

  willDestroy(node: string): void {
    this.#destroying.add(node)
    this.#journal.append(
      { type: 'note', by: 'harness', text: `${node} is removed from its cluster; this cannot be undone` },
      { durable: true },
    )
  }

  destroyed(node: string): void {
    this.#apart.add(node)
  }

  /** nodes that are being removed from their cluster, or have been */
  get destroying(): string[] {
    return [...this.#destroying]
  }

  /** If no cluster is left, its objects cannot be removed. Records that in the journal. */
  leaveWhatIsGone(): void {
    if (this.#apart.size !== this.#target.nodes.length) return
    for (const prefix of this.#made) this.#journal.append({ type: 'accounts', phase: 'left', by: 'harness', prefix })
  }
}
