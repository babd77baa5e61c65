// Names the colours by which a page signals a state, and leaves out those of its theme.
import type { Paint } from './marks.ts'
import { isButton, isField, type Part } from './parts.ts'

/** Each name with the hue at which it ends. */
const hues: [string, number][] = [
  ['red', 20],
  ['orange', 43],
  ['yellow', 70],
  ['green', 180],
  ['blue', 250],
  ['purple', 325],
  ['red', 360],
]
const largestDot = 32

/** Undefined for black, white, and the tints of stripes and borders. */
function colourName([red, green, blue]: Paint): string | undefined {
  const [most, least] = [Math.max(red, green, blue), Math.min(red, green, blue)]
  const chroma = most - least
  const isTint = isPale([red, green, blue]) && chroma >= 10 && chroma >= 0.4 * (510 - most - least)
  if (chroma < 50 && !isTint) return least >= 64 && least < 250 ? 'grey' : undefined
  const sixths =
    most === red ? (green - blue) / chroma : most === green ? 2 + (blue - red) / chroma : 4 + (red - green) / chroma
  const hue = (60 * sixths + 360) % 360
  return hues.find(([, end]) => hue < end)?.[0]
}

export function isPale(paint: Paint): boolean {
  return Math.min(...paint) >= 200
}

/** Grey text and blue links are the theme's. */
export function colourOfText({ around }: Part): string | undefined {
  const ink = around[1]?.marks?.ink
  const name = ink && colourName(ink)
  const isLink = name === 'blue' && around.some(part => isButton(part) || part.role === 'a')
  return name === 'grey' || isLink ? undefined : name
}

/** Grey counts only for a dot or a tag. Pale blue marks a stripe, or the row that is selected. */
export function colourOfBackground(part: Part): string | undefined {
  const { marks, box, role } = part
  if (!marks?.background || box.width === 0 || box.height === 0) return undefined
  const name = colourName(marks.background)
  const isArea = ['row', 'cell', 'columnheader'].includes(role) || box.height > largestDot
  if (name === 'grey') return isArea || isButton(part) || isField(part) ? undefined : name
  return isArea && name === 'blue' && isPale(marks.background) ? undefined : name
}

/** The pale half of a two-tone icon adds nothing. */
export function coloursOfShapes(part: Part): string[] {
  const { shapes = [] } = part.marks ?? {}
  const strong = shapes.filter(paint => !isPale(paint))
  const names = (strong.length > 0 ? strong : shapes).flatMap(paint => colourName(paint) ?? [])
  return names.filter(name => name !== 'grey' || isDot(part) || part.marks?.tag === 'span')
}

export function isDot({ box }: Part): boolean {
  return Math.min(box.width, box.height) > 0 && Math.max(box.width, box.height) <= largestDot
}
