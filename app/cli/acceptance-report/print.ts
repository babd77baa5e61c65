// Prints the acceptance report to PDF with Chromium, twice: the first pass finds the page numbers for the contents.
import type { Page } from 'playwright-core'
import { KeptBrowser } from '../../../harness/access/browser.ts'

export interface Printed {
  pdf: Buffer
  /** The text has Chinese characters, and this machine has no font for them. */
  lacksChinese: boolean
}

/**
 * `page` renders the report, with the anchors' page numbers once they are known. Rejects with an AccessError if there
 * is no browser.
 */
export async function printed(
  page: (pages?: ReadonlyMap<string, number>) => string,
  anchors: string[],
): Promise<Printed> {
  const kept = new KeptBrowser()
  try {
    const browser = await kept.launched()
    // Text from the nodes must not run scripts or reach the network.
    const context = await browser.newContext({ javaScriptEnabled: false, offline: true })
    const tab = await context.newPage()
    tab.setDefaultTimeout(120_000)
    const print = async (html: string): Promise<Buffer> => {
      await tab.setContent(html)
      return tab.pdf({ preferCSSPageSize: true, printBackground: true, tagged: true, outline: true })
    }
    const pages = pagesOf(await print(page()), anchors)
    const html = page(pages)
    return { pdf: await print(html), lacksChinese: /\p{Script=Han}/u.test(html) && !(await hasChinese(tab)) }
  } finally {
    await kept.close()
  }
}

/** Reads the page numbers from the PDF's list of link targets, which Chromium writes uncompressed. */
export function pagesOf(pdf: Buffer, anchors: string[]): Map<string, number> {
  const text = pdf.toString('latin1')
  const objects = new Map([...text.matchAll(/^(\d+) 0 obj\n([^]*?)\nendobj/gm)].map(([, id, body]) => [id, body ?? '']))
  const leaves = (id: string | undefined): (string | undefined)[] => {
    const kids = /\/Kids \[([^\]]*)\]/.exec(objects.get(id ?? '') ?? '')?.[1]
    return kids === undefined ? [id] : [...kids.matchAll(/(\d+) 0 R/g)].flatMap(([, kid]) => leaves(kid))
  }
  const root = /\/Type \/Catalog\s[^]*?\/Pages (\d+) 0 R/.exec(text)?.[1]
  const order = leaves(root)
  return new Map(
    anchors.flatMap(anchor => {
      const target = new RegExp(`/${RegExp.escape(anchor)} \\[(\\d+) 0 R`).exec(text)?.[1]
      const page = order.indexOf(target)
      return target === undefined || page < 0 ? [] : [[anchor, page + 1] as const]
    }),
  )
}

/** Two different characters look the same only if both are drawn as the missing-glyph box. */
function hasChinese(page: Page): Promise<boolean> {
  return page.evaluate(() => {
    const drawn = (character: string): string => {
      const canvas = document.createElement('canvas')
      canvas.width = canvas.height = 32
      const context = canvas.getContext('2d')
      if (context) context.font = '24px sans-serif'
      context?.fillText(character, 2, 26)
      return canvas.toDataURL()
    }
    return drawn('中') !== drawn('文')
  })
}
