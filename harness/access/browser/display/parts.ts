// Reads what a page and its visible frames draw, as one tree.
import type { ElementHandle, Frame } from 'playwright-core'
import { drawnInFrame, elementWith, type Drawn } from './drawn.ts'
import { marksInFrame, type Marks } from './marks.ts'

export interface Part extends Drawn {
  frame: Frame
  /** of an element */
  marks?: Marks | undefined
  /** itself and the elements around it in its frame, from the inside out */
  around: Part[]
}

/** In document order. */
export async function partsOf(frame: Frame): Promise<Part[]> {
  const own: Part[] = []
  // In one call, so that the page cannot change in between.
  const both = `'[' + (${String(drawnInFrame)})() + ',' + (${String(marksInFrame)})() + ']'`
  const [all, marks] = JSON.parse(await frame.evaluate<string>(both)) as [Drawn[], Record<string, Marks>]
  for (const drawn of all) {
    const part: Part = Object.assign(drawn, { frame, marks: marks[drawn.ref ?? ''], around: [] })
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

export function hasClass({ marks }: Part, pattern: RegExp): boolean {
  return marks?.attributes.class?.split(/\s+/).some(name => pattern.test(name)) ?? false
}

/** The box of the drop-down list to which a field or button belongs, unless that is hidden. */
export function widgetOf(part: Part): Part | undefined {
  const near = part.around.slice(0, 6)
  const widget = near.find(isSelectWidget) ?? near.slice(0, 2).find(({ isUnseen }) => !isUnseen)
  return widget?.isUnseen ? undefined : widget
}

export const isSelectWidget = (part: Part): boolean => hasClass(part, /(?:^|-)select(?:__wrapper)?$|-menu-toggle$/)
export const isBox = ({ role }: Part): boolean => ['checkbox', 'radio', 'switch'].includes(role)
export const isField = ({ role }: Part): boolean => ['field', 'password', 'list'].includes(role)
export const isButton = ({ role }: Part): boolean => ['button', 'link'].includes(role)
