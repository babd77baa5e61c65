// The supplier's logo on the first page. Its type is read from its content, whatever the file is called.

export interface Logo {
  type: 'png' | 'jpg'
  data: Buffer
  /** in pixels */
  width: number
  height: number
}

/** Undefined unless it is a PNG or a JPEG, which every browser and every version of Word can show. */
export async function logoIn(data: Buffer): Promise<Logo | undefined> {
  const { imageMeta } = await import('image-meta')
  try {
    const { type, width, height } = imageMeta(data)
    return (type === 'png' || type === 'jpg') && width && height ? { type, data, width, height } : undefined
  } catch {
    return undefined
  }
}
