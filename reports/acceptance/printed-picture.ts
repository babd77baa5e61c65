// The parts and the size in which a screenshot or photo is printed, alike in the PDF and the Word file.
import { heightOf, type Area } from '../../harness/scenario/steps/crops.ts'
import type { Exhibit } from '../evidence.ts'
import { html, Markup } from '../html/markup.ts'
import { pictureIn, type Picture } from './picture.ts'

export type Shot = Pick<Exhibit & { kind: 'picture' }, 'dataUri' | 'crops'>

interface PrintedPicture {
  picture: Picture
  /** below each other */
  parts: Area[]
  mmPerPixel: number
}

/** In mm. */
const rooms = { cropped: { width: 168, height: 125 }, whole: { width: 120, height: 70 } }
/** A text of 14 pixels is printed at 6.4 points. */
const mostMmPerPixel = 0.16

/** Undefined unless it is a PNG or a JPEG. */
export function printedPicture({ dataUri, crops = [] }: Shot): PrintedPicture | undefined {
  const picture = pictureIn(Buffer.from(dataUri.slice(dataUri.indexOf(',') + 1), 'base64'))
  if (!picture) return undefined
  const { width, height } = picture
  const inside = crops
    .map(({ x, y, ...size }) => ({
      x,
      y,
      width: Math.min(size.width, width - x),
      height: Math.min(size.height, height - y),
    }))
    .filter(part => part.x >= 0 && part.y >= 0 && part.width > 0 && part.height > 0)
  const [parts, room] = inside.length > 0 ? [inside, rooms.cropped] : [[{ x: 0, y: 0, width, height }], rooms.whole]
  const fitting = [room.height / heightOf(parts), ...parts.map(part => room.width / part.width)]
  return { picture, parts, mmPerPixel: Math.min(mostMmPerPixel, ...fitting) }
}

export function pictureHtml(shot: Shot, description: string): Markup {
  const source = new Markup(shot.dataUri)
  const printed = shot.crops && printedPicture(shot)
  if (!printed) return html`<img alt="${description}" src="${source}">`
  const { picture, parts, mmPerPixel } = printed
  const crops = parts.map(
    ({ x, y, width, height }) =>
      html`<svg viewBox="${x} ${y} ${width} ${height}" style="width:${(width * mmPerPixel).toFixed(1)}mm">
<image width="${picture.width}" height="${picture.height}" href="${source}"/></svg>`,
  )
  return html`<div class="crops" role="img" aria-label="${description}">${crops}</div>`
}
