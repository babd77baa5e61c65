// Reads what a page and its visible frames draw, as one tree.
import type { ElementHandle, Frame } from 'playwright-core'
import { drawnInFrame, elementWith, type Drawn } from './drawn.ts'

export interface Part extends Drawn {
  frame: Frame
  /** itself and the elements around it in its frame, from the inside out */
  around: Part[]
}

/** In document order. */
export async function partsOf(frame: Frame): Promise<Part[]> {
  const own: Part[] = []
  for (const drawn of JSON.parse(await frame.evaluate(drawnInFrame)) as Drawn[]) {
    const part: Part = Object.assign(drawn, { frame, around: [] })
    part.around = [part, ...(own[part.parentIndex]?.around ?? [])]
    own.push(part)
  }
  const framed = new Map<Part, Part[]>()
  for (const part of own.filter(({ role, isUnseen }) => role === 'iframe' && !isUnseen)) {
    await using element = await elementOf(part)
    const inner = await element?.contentFrame()
    // A frame without a URL has not loaded, and would hang.
    if (inner?.url()) framed.set(part, await partsOf(inner))
  }
  return own.flatMap(part => [part, ...(framed.get(part) ?? [])])
}

/** Null if the page has been replaced since it was read. */
export async function elementOf({ frame, ref = '' }: Part): Promise<ElementHandle<HTMLElement> | null> {
  return (await frame.evaluateHandle(elementWith, ref)).asElement() as ElementHandle<HTMLElement> | null
}

export const isBox = ({ role }: Part): boolean => ['checkbox', 'radio', 'switch'].includes(role)
export const isField = ({ role }: Part): boolean => ['field', 'password', 'list'].includes(role)
export const isButton = ({ role }: Part): boolean => ['button', 'link'].includes(role)
