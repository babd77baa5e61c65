// Makes a picture that has only some areas of a screenshot, so that no viewer can bring back the rest.
import { crc32, deflateSync, inflateSync } from 'node:zlib'
import { areaAround, type Area } from '../harness/scenario/steps/crops.ts'

/** In pixels: a taller space between two areas shrinks to this. */
const tallestGap = 12
const grey = 0xee

/** Undefined unless it is a PNG as browsers write it, with one of the areas in it. */
export function croppedPng(png: Buffer, areas: Area[]): Buffer | undefined {
  const whole = pixelsOf(png, Math.max(0, ...areas.map(({ y, height }) => y + height)))
  const inside = areas.flatMap(area => (whole ? within(area, whole) : []))
  if (!whole || inside.length === 0) return undefined
  const frame = areaAround(inside)
  const rows: Buffer[] = []
  for (let y = frame.y, gap = 0; y < frame.y + frame.height; y += 1) {
    const shown = inside.filter(area => area.y <= y && y < area.y + area.height)
    gap = shown.length > 0 ? 0 : gap + 1
    if (gap > tallestGap) continue
    // The first byte of a row names its filter.
    const row = Buffer.alloc(1 + frame.width * whole.depth, grey).fill(0, 0, 1)
    for (const { x, width } of shown)
      whole.rows[y]?.copy(row, 1 + (x - frame.x) * whole.depth, x * whole.depth, (x + width) * whole.depth)
    rows.push(row)
  }
  const header = Buffer.from(png.subarray(16, 29))
  header.writeUInt32BE(frame.width, 0)
  header.writeUInt32BE(rows.length, 4)
  const pixels = deflateSync(Buffer.concat(rows))
  return Buffer.concat([png.subarray(0, 8), chunk('IHDR', header), chunk('IDAT', pixels), chunk('IEND', Buffer.of())])
}

interface Pixels {
  width: number
  /** bytes per pixel */
  depth: number
  rows: Buffer[]
}

/** Reads the first rows of an RGB or RGBA picture: https://www.w3.org/TR/png-3/#9Filters */
function pixelsOf(png: Buffer, mostRows: number): Pixels | undefined {
  const depth = { '0802000000': 3, '0806000000': 4 }[png.toString('hex', 24, 29)]
  if (depth === undefined) return undefined
  const parts: Buffer[] = []
  for (let at = 8; at + 8 <= png.length; at += 12 + png.readUInt32BE(at))
    if (png.toString('latin1', at + 4, at + 8) === 'IDAT')
      parts.push(png.subarray(at + 8, at + 8 + png.readUInt32BE(at)))
  let data: Buffer
  try {
    data = inflateSync(Buffer.concat(parts))
  } catch {
    return undefined
  }
  const width = png.readUInt32BE(16)
  const rows: Buffer[] = []
  for (let at = 0; at + width * depth < data.length && rows.length < mostRows; at += 1 + width * depth) {
    const [filter, row] = [data[at], data.subarray(at + 1, at + 1 + width * depth)]
    const above = rows.at(-1) ?? Buffer.alloc(row.length)
    for (let index = 0; filter !== 0 && index < row.length; index += 1) {
      const [left, corner] = index < depth ? [0, 0] : [row[index - depth] ?? 0, above[index - depth] ?? 0]
      row[index] = (row[index] ?? 0) + predicted(filter, left, above[index] ?? 0, corner)
    }
    rows.push(row)
  }
  return { width, depth, rows }
}

function predicted(filter: number | undefined, left: number, up: number, corner: number): number {
  if (filter === 1) return left
  if (filter === 2) return up
  if (filter === 3) return (left + up) >> 1
  const [byLeft, byUp, byCorner] = [Math.abs(up - corner), Math.abs(left - corner), Math.abs(left + up - 2 * corner)]
  return byLeft <= byUp && byLeft <= byCorner ? left : byUp <= byCorner ? up : corner
}

function within({ x, y, width, height }: Area, whole: Pixels): Area[] {
  const part = { x, y, width: Math.min(width, whole.width - x), height: Math.min(height, whole.rows.length - y) }
  const isValid = Object.values(part).every(number => Number.isInteger(number) && number >= 0)
  return isValid && part.width * part.height > 0 ? [part] : []
}

function chunk(type: string, data: Buffer): Buffer {
  const whole = Buffer.concat([Buffer.alloc(4), Buffer.from(type), data, Buffer.alloc(4)])
  whole.writeUInt32BE(data.length)
  whole.writeUInt32BE(crc32(whole.subarray(4, -4)), whole.length - 4)
  return whole
}
