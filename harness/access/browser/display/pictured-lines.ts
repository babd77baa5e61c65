// Finds where the lines of a page are in its screenshot.
import type { Frame, Page } from 'playwright-core'
import { areaAround, overlap, type Area, type PicturedLine } from '../../../scenario/steps/crops.ts'
import type { Display } from './display.ts'
import { piecesIn, tableOf, type Piece } from './pieces.ts'
import { maskedLinesOf } from './text.ts'

const titles = ['h1', 'h2', 'h3', 'h4', 'heading', 'legend', 'caption']

/** Leaves out the lines that are scrolled out of their list or frame, which the screenshot does not show. */
export async function picturedLinesOf(page: Page, display: Display): Promise<PicturedLine[]> {
  const scroll = await page.evaluate(() => ({ x: scrollX, y: scrollY }))
  const frames = new Map<Frame, Area | null>()
  for (const frame of new Set(display.pieces.map(({ part }) => part.frame))) frames.set(frame, await areaOf(frame))
  const areasOf = (piece: Piece): Area[] => {
    const frame = frames.get(piece.part.frame)
    const area = moved(drawnArea(piece), frame ?? { x: 0, y: 0 })
    return isInView(piece) && (!frame || overlap(area, frame)) ? [moved(area, scroll)] : []
  }
  let title: Area[] = []
  return maskedLinesOf(display).flatMap(({ pieces, text, cells }) => {
    const areas = pieces.flatMap(areasOf)
    if (areas.length === 0) return []
    const titled = pieces.filter(isTitle)
    if (titled.length > 0) title = titled.flatMap(areasOf)
    const headings = [...title, ...topOfTable(pieces, display).flatMap(areasOf)]
    return { text, cells, area: areaAround(areas), headings }
  })
}

/** Its title, if any, and its first row, which has the headings even if the markup does not say so. */
function topOfTable([piece]: Piece[], { pieces }: Display): Piece[] {
  const table = piece?.row ? piecesIn(tableOf(piece.row)?.ref, pieces) : []
  return [table[0], table.find(({ row }) => row)].flatMap(first => first?.line ?? [])
}

/** In the window. Null for the page itself. */
async function areaOf(frame: Frame): Promise<Area | null> {
  if (!frame.parentFrame()) return null
  await using element = await frame.frameElement()
  return await element.boundingBox()
}

/** Only the first and last line of a text are known, and those between may be as wide as its block. */
function drawnArea({ box, end, part }: Piece): Area {
  const block = end.y > box.y + box.height && part.around.find(({ isBlock }) => isBlock)?.box
  return areaAround([box, end, ...(block ? [{ ...box, x: block.x, width: block.width }] : [])])
}

function isInView(piece: Piece): boolean {
  const lists = piece.part.around.filter(({ scroll, role }) => scroll && role !== 'body')
  return !piece.isUnseen && lists.every(({ box }) => overlap(box, drawnArea(piece)))
}

function isTitle({ part }: Piece): boolean {
  return part.around.some(({ role }) => titles.includes(role))
}

function moved(area: Area, by: { x: number; y: number }): Area {
  return { ...area, x: area.x + by.x, y: area.y + by.y }
}
