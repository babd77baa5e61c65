// The size in which a screenshot or photo is printed, alike in the PDF and the Word file.
import { pictureDataOf, type Exhibit } from '../evidence.ts'
import { html, Markup } from '../html/markup.ts'
import { pictureIn, type Picture } from './picture.ts'

export type Shot = Pick<Exhibit & { kind: 'picture' }, 'dataUri' | 'isCropped'>

/** In mm. */
const rooms = { cropped: { width: 168, height: 125 }, whole: { width: 120, height: 70 } }
/** A text of 14 pixels is printed at 6.4 points. */
const mostMmPerPixel = 0.16

/** Undefined unless it is a PNG or a JPEG. */
export function printedPicture({ dataUri, isCropped }: Shot): { picture: Picture; mmPerPixel: number } | undefined {
  const picture = pictureIn(pictureDataOf({ dataUri }))
  if (!picture) return undefined
  const room = isCropped ? rooms.cropped : rooms.whole
  return { picture, mmPerPixel: Math.min(mostMmPerPixel, room.height / picture.height, room.width / picture.width) }
}

export function pictureHtml(shot: Shot, description: string): Markup {
  const printed = shot.isCropped && printedPicture(shot)
  const size =
    printed && html` class="cropped" style="width:${(printed.picture.width * printed.mmPerPixel).toFixed(1)}mm"`
  return html`<img alt="${description}" src="${new Markup(shot.dataUri)}"${size}>`
}
