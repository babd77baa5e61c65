// Chooses the parts of a screenshot that reports get: the judged lines with their headings. The file stays whole.
import type { Evidence } from '../../history/history.ts'
import type { Note } from './notes.ts'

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
}

/** The lines that each screenshot shows. */
export const picturedLines = new WeakMap<Uint8Array, PicturedLine[]>()

/** In pixels. `beside` has room for a status icon, and `height` is about half a printed page. */
const room = { above: 4, beside: 56, height: 900 }

/** Without a judged line it chooses nothing. */
export function cropsOf(
  picture: Uint8Array,
  { text, isJudged }: { text: string } & Pick<Note, 'isJudged'>,
): Pick<Evidence, 'crops' | 'judgedRows'> {
  const lines = picturedLines.get(picture) ?? []
  const judged = lines.filter(line => isJudged?.(line.text))
  const areas = judged.flatMap(({ area, headings }) => [...headings, area])
  const others = lines.map(({ area }) => area).filter(other => !areas.some(area => overlap(area, other)))
  const crops = withinHeight([...new Map(areas.map(area => [JSON.stringify(area), padded(area, others)])).values()])
  // The step's own text may mask more than the page's does.
  const judgedRows = judged.map(({ cells }) => cells).filter(row => row.length > 1 && text.includes(row.join(' ')))
  return {
    crops,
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

/** The margin ends where another line begins. */
function padded(area: Area, others: Area[]): Area {
  const beside = others.filter(other => other.y < bottomOf(area) && area.y < bottomOf(other))
  const [before, after] = [beside.filter(({ x }) => x < area.x), beside.filter(({ x }) => x > area.x)]
  const x = Math.floor(Math.max(0, area.x - room.beside, ...before.map(other => other.x + other.width)))
  const right = Math.ceil(Math.min(area.x + area.width + room.beside, ...after.map(other => other.x)))
  const y = Math.max(0, Math.floor(area.y - room.above))
  return { x, y, width: right - x, height: Math.ceil(bottomOf(area) + room.above) - y }
}

/** The cells of one row count once. */
function withinHeight(crops: Area[]): Area[] {
  let [used, bottom] = [0, 0]
  return crops
    .toSorted((a, b) => a.y - b.y)
    .flatMap(crop => {
      const shared = Math.max(0, bottom - crop.y)
      const height = Math.min(crop.height, room.height - used + shared)
      used += Math.max(0, height - shared)
      bottom = Math.max(bottom, crop.y + height)
      return height > 0 ? { ...crop, height } : []
    })
}

function bottomOf({ y, height }: Area): number {
  return y + height
}
