// Makes one assertion for each peer and each of its interfaces: the console, the web UI and XML.
import type { ClusterNode } from '../../../cluster.ts'
import type { Duration } from '../../../time/duration.ts'
import { message, nested } from '../../../message.ts'
import type { Story } from '../../../scenario/steps/story.ts'
import type { ReadingName } from '../readings.ts'

/** Loading a page is expensive, so assertions do not poll more often. */
export const pollInterval: Duration = '500ms'

/** The timeout of one visit to the web UI, which may include a login and many pages of a list. */
const visitWithin: Duration = '2min'

export type Nodes = ClusterNode | readonly ClusterNode[]

/** Restricts an assertion to some of `console`, `page` and `XML`. */
export interface BySome {
  by?: string[]
}

type ReadSurface<T> = (node: ClusterNode, signal: AbortSignal) => Promise<T>
/** How to read one interface, optionally with the reading that shows whether it is readable on this target. */
export type ExpectedSurface<T> = ReadSurface<T> | [reading: ReadingName, read: ReadSurface<T>]

/** An assertion about several nodes, made once for each interface that shows the value. */
export interface Shown<T> {
  title(node: ClusterNode): string
  check: string
  expected: string
  rows?: string[]
  needs?: string[]
  within: Duration
  surfaces: Record<string, ExpectedSurface<T>>
  judge(seen: T): { satisfied: boolean; observed: string }
}

export async function bySurface<T>(
  story: Story,
  nodes: Nodes,
  { title, within, surfaces, judge, ...expectation }: Shown<T>,
): Promise<void> {
  await all(
    [nodes].flat().flatMap(node =>
      Object.entries(surfaces).map(([surface, by]) => {
        const [read, ...needs] = typeof by === 'function' ? [by] : [by[1], by[0]]
        return story.expect(titleBy(title(node), surface), {
          ...expectation,
          needs: [...needs, ...(expectation.needs ?? [])],
          within,
          ...(surface === 'page' && { pollWithin: visitWithin }),
          every: pollInterval,
          look: async signal => {
            const value = await read(node, signal)
            return { value, ...judge(value) }
          },
        })
      }),
    ),
  )
}

/** Lets every assertion finish and be recorded before the first failure ends the scenario. */
export async function all(assertions: Promise<unknown>[]): Promise<void> {
  const failed = (await Promise.allSettled(assertions)).find(({ status }) => status === 'rejected')
  if (failed?.status === 'rejected') throw failed.reason
}

function titleBy(title: string, surface: string): string {
  const step = nested(title)
  if (surface === 'console') return message('step.step-by-console', '{step} (console)', { step })
  if (surface === 'page') return message('step.by-page', '{step} (web UI)', { step })
  return message('step.by-surface', '{step} ({surface})', { step, surface })
}

/** Keeps the named interfaces, or all of them if `names` is undefined. */
export function chosen<T>(surfaces: Record<string, T>, names: string[] | undefined): Record<string, T> {
  return names ? Object.fromEntries(Object.entries(surfaces).filter(([surface]) => names.includes(surface))) : surfaces
}
