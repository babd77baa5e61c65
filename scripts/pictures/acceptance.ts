// Takes a picture of what a customer signs, as PNG.
import { execFileSync } from 'node:child_process'
import { pathToFileURL } from 'node:url'
import type { Page } from 'playwright-core'
import sharp from 'sharp'

const sections = ['Cases and steps', 'Signatures']

/** Shows only `sections`, up to the digest, which differs each time. The SVG defines the result marks. */
export async function signedPageStill(page: Page, runDir: string): Promise<Buffer> {
  const printed = execFileSync(process.execPath, ['app/cli/main.ts', 'acceptance-report', runDir, '--json'])
  const { html } = JSON.parse(printed.toString()) as { html: string }
  await page.setViewportSize({ width: 720, height: 400 })
  await page.goto(pathToFileURL(html).href)
  let heading = ''
  for (const block of await page.locator('body > :not(.closing), .closing > *').elementHandles()) {
    const is = (selector: string): Promise<boolean> =>
      block.evaluate((element, wanted) => (element as Element).matches(wanted), selector)
    const text = (await block.textContent()) ?? ''
    if (text === 'Digest' || (await is('h2'))) heading = text
    if (!sections.includes(heading) && !(await is('svg')))
      await block.evaluate(element => (element as Element).remove())
  }
  const shown = await page.locator('h2').allTextContents()
  if (shown.join() !== sections.join()) throw new Error(`the picture would show only: ${shown.join(', ')}`)
  return sharp(await page.screenshot({ fullPage: true }))
    .png({ palette: true, dither: 0 })
    .toBuffer()
}
