// Takes a picture of the timeline in a run's HTML report.
import { pathToFileURL } from 'node:url'
import type { Page } from 'playwright-core'
import sharp from 'sharp'
import { glossary } from '../../app/run/glossary.ts'
import { writeReports } from '../../reports/index.ts'

/** The buttons and the values under the cursor are of no use in a picture. */
const withoutControls = '[data-timeline] :is(.tools, .readout) { display: none !important }'

/** Returns a PNG. */
export async function timelineStill(page: Page, runDir: string): Promise<Buffer> {
  const { html } = await writeReports(runDir, { secrets: [], glossary: glossary(), allureReport: false })
  await page.setViewportSize({ width: 1120, height: 1000 })
  await page.emulateMedia({ colorScheme: 'light' })
  await page.goto(pathToFileURL(html).href)
  const shot = await page.locator('[data-timeline="0"]').screenshot({ style: withoutControls })
  return sharp(shot)
    .extend({ top: 16, bottom: 16, left: 16, right: 16, background: 'white' })
    .png({ palette: true, dither: 0 })
    .toBuffer()
}
