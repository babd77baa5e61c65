// Reads the whole of a list that draws only the rows in view, by scrolling through it as a person would.
import type { Display } from '../../access/browser/display/display.ts'
import { elementOf, type Part } from '../../access/browser/display/parts.ts'
import { piecesIn, type Piece } from '../../access/browser/display/pieces.ts'
import { unreadRows, type Output } from '../output.ts'
import { outputOf } from './page-text.ts'

/** `look` returns the page once it has been drawn. The output is incomplete if the scrolling takes over `limitMs`. */
export async function scrolledOutputOf(
  display: Display,
  look: () => Promise<Display>,
  limitMs: number,
): Promise<Output> {
  const deadline = performance.now() + limitMs
  let output = outputOf(display)
  for (const list of new Set(display.pieces.flatMap(({ part }) => part.around))) {
    if (!list.scroll || !hasRoomForMore(piecesIn(list.ref, display.pieces), list.scroll.height)) continue
    const { top, height, viewHeight } = list.scroll
    await using _ = { [Symbol.asyncDispose]: () => scroll(list, top) }
    const lookAt = (y: number): Promise<Display> => scroll(list, y).then(look)
    // The room may be mere padding.
    if (reachOf(list, await lookAt(top > 0 ? 0 : height)) === reachOf(list, display)) continue
    for (let y = 0; y < height; y += viewHeight) {
      if (performance.now() > deadline) return { ...output, incomplete: unreadRows }
      output = merged(output, outputOf(await lookAt(y)))
    }
  }
  return output
}

/** Whether at least one more line would fit into the part of a list that is blank. */
function hasRoomForMore(own: Piece[], height: number): boolean {
  const drawn = Math.max(...own.map(({ end }) => end.y + end.height)) - Math.min(...own.map(({ box }) => box.y))
  return own.length > 0 && height - drawn >= drawn / new Set(own.map(({ line }) => line)).size
}

async function scroll(list: Part, y: number): Promise<void> {
  // A page that refreshes itself may have been replaced.
  await using element = await elementOf(list).catch(() => null)
  await element
    ?.evaluate((own, top) => {
      own.scrollTo({ top, behavior: 'instant' })
      return new Promise(done => requestAnimationFrame(done))
    }, y)
    .catch(() => undefined)
}

/** How far its content reaches. Unlike its text, that stays the same if a value changes in place. */
function reachOf({ ref }: Part, { pieces }: Display): string {
  const own = piecesIn(ref, pieces)
  const list = own[0]?.part.around.find(one => one.ref === ref)
  const tops = own.map(({ box }) => Math.round(box.y - (list?.box.y ?? 0) + (list?.scroll?.top ?? 0)))
  return `${own.length} ${Math.max(...tops)}`
}

/** Puts each new line before the known line that follows it. */
function merged(known: Output, further: Output): Output {
  const lines = linesOf(known)
  const texts = lines.map(({ text }) => text)
  let at = lines.length
  for (const line of linesOf(further).toReversed())
    if (texts.includes(line.text)) at = Math.min(at, texts.lastIndexOf(line.text))
    else lines.splice(at, 0, line)
  const all = (form: keyof Line): string => lines.map(line => line[form]).join('\n')
  const unchecked = [...new Set([known, further].flatMap(one => one.unchecked ?? []))]
  return { ...known, text: all('text'), masked: all('masked'), styled: all('styled'), unchecked }
}

type Line = Record<'text' | 'masked' | 'styled', string>

function linesOf({ text, masked = text, styled = text }: Output): Line[] {
  const [maskedLines, styledLines] = [masked.split('\n'), styled.split('\n')]
  return text
    .split('\n')
    .map((line, at) => ({ text: line, masked: maskedLines[at] ?? '', styled: styledLines[at] ?? '' }))
}
