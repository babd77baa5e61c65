// The part of a product's configuration that a run may change, apart from the test data that it removes by name.
import type { Access } from '../../access.ts'
import type { Target } from '../../target/target.ts'

export interface Configuration<T extends Target = Target> {
  /** One setting per line; undefined if the target offers no way to read them. */
  read(access: Access<T>, signal: AbortSignal): Promise<string[]> | undefined
  /** Commands that restore it by hand. */
  undo(change: ConfigurationChange): string[]
}

export interface ConfigurationChange {
  came: string[]
  went: string[]
}

/** Reads configuration that all nodes share from the first node that answers. */
export async function firstAnswer<T>(
  { nodes }: Pick<Target, 'nodes'>,
  ask: (node: string) => Promise<T>,
  signal: AbortSignal,
): Promise<T> {
  let trouble: unknown
  for (const { name } of nodes) {
    try {
      return await ask(name)
    } catch (error) {
      signal.throwIfAborted()
      trouble = error
    }
  }
  throw trouble
}
