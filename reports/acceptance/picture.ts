// A logo, screenshot or photo. Its type is read from its content, whatever the file is called.
import { imageMeta } from 'image-meta'

export interface Picture {
  type: 'png' | 'jpg'
  data: Buffer
  /** in pixels */
  width: number
  height: number
}

/** Undefined unless it is a PNG or a JPEG, which every browser and every version of Word can show. */
export function pictureIn(data: Buffer): Picture | undefined {
  try {
    const { type, width, height } = imageMeta(data)
    return (type === 'png' || type === 'jpg') && width && height ? { type, data, width, height } : undefined
  } catch {
    return undefined
  }
}
