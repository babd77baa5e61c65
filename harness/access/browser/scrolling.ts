// Finds and scrolls the lists that draw only the rows in view.
import type { Display } from './display/display.ts'
import { elementOf, type Part } from './display/parts.ts'
import { piecesIn } from './display/pieces.ts'

/** Whether at least one more line would fit into the part of a list that is blank. */
export function hasRoomForMore({ ref, scroll }: Part, { pieces }: Display): boolean {
  const own = piecesIn(ref, pieces)
  if (!scroll || own.length === 0) return false
  const drawn = Math.max(...own.map(({ end }) => end.y + end.height)) - Math.min(...own.map(({ box }) => box.y))
  return scroll.height - drawn >= drawn / new Set(own.map(({ line }) => line)).size
}

export async function scroll(list: Part, y: number): Promise<void> {
  // A page that refreshes itself may have been replaced.
  await using element = await elementOf(list).catch(() => null)
  await element
    ?.evaluate((own, top) => {
      own.scrollTo({ top, behavior: 'instant' })
      return new Promise(done => requestAnimationFrame(done))
    }, y)
    .catch(() => undefined)
}

/** Undefined if nothing had to scroll. Otherwise, disposing of the result scrolls back. */
export async function bringIntoView(row: Part): Promise<AsyncDisposable | undefined> {
  await using element = await elementOf(row).catch(() => null)
  const back = await element
    ?.evaluateHandle(async own => {
      const tops = new Map<Element, number>()
      for (let outer = own.parentElement; outer; outer = outer.parentElement) tops.set(outer, outer.scrollTop)
      own.scrollIntoView({ behavior: 'instant' })
      if (tops.entries().every(([outer, top]) => outer.scrollTop === top)) return undefined
      await new Promise(done => requestAnimationFrame(done))
      return tops
    })
    .catch(() => undefined)
  if (!(await back?.evaluate(tops => tops !== undefined).catch(() => false))) return undefined
  return {
    [Symbol.asyncDispose]: async () =>
      back
        ?.evaluate(tops => tops?.forEach((top, outer) => outer.scrollTo({ top, behavior: 'instant' })))
        .catch(() => undefined),
  }
}

/** Where to scroll next, so that the views overlap. Undefined at the end. A list may grow as its rows are measured. */
export function nextTop({ ref }: Part, { parts = [] }: Display, top: number): number | undefined {
  const { height = 0, viewHeight = 0 } = parts.find(part => part.ref === ref)?.scroll ?? {}
  return top + viewHeight < height ? top + Math.max(1, viewHeight - 2) : undefined
}
