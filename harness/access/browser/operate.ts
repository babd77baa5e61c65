// Clicks or fills in an element that has been chosen.
import type { ElementHandle } from 'playwright-core'
import { listed } from './display/choose.ts'
import type { Control } from './display/controls.ts'
import type { Display } from './display/display.ts'

export interface Found {
  element: ElementHandle
  control?: Control
  /** the page, if it was read again once the element could be clicked */
  display?: Display
}

export interface Limits {
  signal: AbortSignal
  timeout: number
}

/** The action has not begun, so it may be tried again. */
export class NotDone extends Error {}

/** Aims at the control's text, because another control may be at its centre. A `trial` only waits until it could. */
export function click({ element, control }: Found, options: Limits & { trial?: boolean }): Promise<void> {
  const { piece, target } = control ?? {}
  if (piece?.part.role !== 'text' || !target?.isBlock) return element.click(options)
  const { x, y, width, height } = piece.box
  const position = { x: x + width / 2 - target.box.x, y: y + height / 2 - target.box.y }
  const isInside = position.x > 0 && position.x < target.box.width && position.y > 0 && position.y < target.box.height
  return element.click({ ...options, ...(isInside && { position }) })
}

/** Types the value, or selects the one option that has it as its whole text. */
export async function enterValue(element: ElementHandle, value: string, limits: Limits): Promise<void> {
  const options = await element.evaluate(list =>
    list instanceof HTMLSelectElement ? [...list.options].map(({ label }) => label) : undefined,
  )
  if (!options) return element.fill(value, limits)
  const [label, ...others] = options.filter(option => option.replaceAll(/\s+/g, ' ').trim() === value.trim())
  if (label === undefined)
    throw new NotDone(`there is no option ${JSON.stringify(value)}${listed(', only', options, value)}`)
  if (others.length > 0) throw new NotDone(`the option ${JSON.stringify(value)} matches ${others.length + 1} times`)
  await element.selectOption({ label }, limits)
}

/** Takes the focus from a field, as a click would, because that is when many pages change a value. */
export function leaveField({ element }: Found): Promise<void> {
  return element.evaluate(({ ownerDocument }) => {
    const focused = ownerDocument?.activeElement
    if (focused?.matches('input:not([type=checkbox], [type=radio]), textarea')) (focused as HTMLElement).blur()
  })
}

/** Otherwise Enter may choose a suggestion or end an edit, which needs the focus to stay. */
export function submitsOnEnter({ element }: Found): Promise<boolean> {
  return element.evaluate(field => (field as Element).matches('form input:not([role=combobox], [aria-autocomplete])'))
}
