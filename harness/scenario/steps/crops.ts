// Chooses the parts of a screenshot that reports print: the judged lines with their headings. The file stays whole.
import type { Evidence } from '../../history/history.ts'

/** In pixels of the screenshot. */
export type Area = NonNullable<Evidence['crops']>[number]

export interface PicturedLine {
  /** without secrets */
  text: string
  /** the texts of its cells, if it is a row of a table */
  cells: string[]
  area: Area
  /** the title above it, and the headings of its columns */
  headings: Area[]
  /** it belongs to the banner, the menu or the footer */
  isMarginal: boolean
}

/** The lines that each screenshot shows. */
export const picturedLines = new WeakMap<Uint8Array, PicturedLine[]>()

/** In pixels. `beside` has room for a status icon, and `height` is about half a printed page. */
const room = { above: 10, beside: 56, gap: 90, height: 900 }
const mostCrops = 4

/** A step that did not pass shows all of a page that fits, because an error message may be anywhere on it. */
export function cropsOf(
  picture: Uint8Array,
  {
    text,
    isJudged,
    hasPassed,
  }: { text: string; isJudged: ((line: string) => boolean) | undefined; hasPassed: boolean },
): Pick<Evidence, 'crops' | 'judgedRows'> {
  const lines = picturedLines.get(picture) ?? []
  const judged = lines.filter(line => isJudged?.(line.text))
  const content = cropsAround(
    lines.flatMap(({ area, isMarginal }) => (isMarginal && hasPassed ? [] : area)),
    lines,
  )
  const isWhole = judged.length === 0 || (!hasPassed && heightOf(content) <= room.height)
  const wanted = judged.flatMap(({ area, headings }) => [area, ...headings])
  const crops = withinHeight(isWhole ? content : cropsAround(wanted, lines))
  // The step's own text may mask more than the page's does.
  const judgedRows = judged.map(({ cells }) => cells).filter(row => row.length > 1 && text.includes(row.join(' ')))
  return {
    ...(crops.length > 0 && { crops }),
    ...(judgedRows.length > 0 && { judgedRows: judgedRows.slice(0, mostRows) }),
  }
}

const mostRows = 12

/** The smallest area that contains them all. */
export function areaAround(areas: Area[]): Area {
  return areas.reduce((a, b) => {
    const [x, y] = [Math.min(a.x, b.x), Math.min(a.y, b.y)]
    return { x, y, width: Math.max(a.x + a.width, b.x + b.width) - x, height: Math.max(bottomOf(a), bottomOf(b)) - y }
  })
}

export function overlap(a: Area, b: Area): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < bottomOf(b) && b.y < bottomOf(a)
}

/** Strips of one width, from top to bottom. They take in the neighbouring lines that they would cut. */
function cropsAround(wanted: Area[], lines: PicturedLine[]): Area[] {
  if (wanted.length === 0) return []
  const widened = stripsOf(wanted).map(strip =>
    areaAround([strip, ...lines.map(({ area }) => area).filter(area => overlap(area, padded(strip)))]),
  )
  return stripsOf(widened).map(padded)
}

function stripsOf(areas: Area[], gap = room.gap): Area[] {
  const { x, width } = areaAround(areas)
  const strips: Area[] = []
  for (const area of areas.toSorted((a, b) => a.y - b.y)) {
    const last = strips.at(-1)
    if (last && area.y - bottomOf(last) <= gap) Object.assign(last, areaAround([last, area]))
    else strips.push({ ...area, x, width })
  }
  return strips.length > mostCrops ? stripsOf(strips, gap * 2) : strips
}

function padded(area: Area): Area {
  const [x, y] = [Math.max(0, Math.floor(area.x - room.beside)), Math.max(0, Math.floor(area.y - room.above))]
  const [right, bottom] = [Math.ceil(area.x + area.width + room.beside), Math.ceil(bottomOf(area) + room.above)]
  return { x, y, width: right - x, height: bottom - y }
}

function withinHeight(crops: Area[]): Area[] {
  return crops
    .map((crop, index) => ({ ...crop, height: Math.min(crop.height, room.height - heightOf(crops.slice(0, index))) }))
    .filter(({ height }) => height > 0)
}

export function heightOf(crops: Area[]): number {
  return crops.reduce((sum, { height }) => sum + height, 0)
}

function bottomOf({ y, height }: Area): number {
  return y + height
}
