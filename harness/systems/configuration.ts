// What of a product's own configuration a run may touch, besides what it makes and removes by name.
import type { Access } from '../access.ts'
import type { Target } from '../target.ts'

export interface Configuration<T extends Target = Target> {
  /** One setting a line; undefined where the target has no way to see them. */
  read(access: Access<T>, signal: AbortSignal): Promise<string[]> | undefined
  /** Commands by which a person puts it right. */
  undo(change: ConfigurationChange): string[]
}

export interface ConfigurationChange {
  came: string[]
  went: string[]
}

/** Of what all nodes share, as the first of them has it that answers. */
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
