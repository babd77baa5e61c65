// Prints the acceptance report and its annex to PDF, with one Chromium for all of them.
import type { Page } from 'playwright-core'
import { KeptBrowser } from '../../../harness/access/browser/browser.ts'
import { messageOf } from '../../../harness/text/error-text.ts'

export class Printer implements AsyncDisposable {
  /** What the user should know about the PDFs. */
  readonly warnings = new Set<string>()
  readonly #browser = new KeptBrowser()

  /**
   * `page` renders the document. With `anchors` it is printed twice: the first pass finds their page numbers for the
   * table of contents. Returns undefined, with a warning, if it cannot be printed.
   */
  async print(
    page: (pages?: ReadonlyMap<string, number>) => string,
    anchors: string[] = [],
  ): Promise<Buffer | undefined> {
    try {
      const browser = await this.#browser.launched()
      // Text from the nodes must not run scripts or reach the network.
      await using context = await browser.newContext({ javaScriptEnabled: false, offline: true })
      const tab = await context.newPage()
      tab.setDefaultTimeout(120_000)
      const print = async (html: string): Promise<Buffer> => {
        await tab.setContent(html)
        return tab.pdf({ preferCSSPageSize: true, printBackground: true, tagged: true, outline: true })
      }
      const html = page(anchors.length > 0 ? pagesOf(await print(page()), anchors) : undefined)
      const pdf = await print(html)
      if (/\p{Script=Han}/u.test(html) && !(await hasChinese(tab)))
        this.warnings.add(
          'no Chinese font is installed, so the PDF shows boxes instead of Chinese text. Install one (Debian: ' +
            'fonts-wqy-microhei) and run this command again, or print book.html on a machine that has one.',
        )
      return pdf
    } catch (error) {
      const [why] = messageOf(error).split('\n')
      this.warnings.add(`cannot create the PDF: ${why}. You can print the HTML files from any browser.`)
      return undefined
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#browser.close()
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
