// Takes pictures of a run's HTML report, as PNG.
import { pathToFileURL } from 'node:url'
import type { Page } from 'playwright-core'
import sharp from 'sharp'
import { glossary } from '../../app/run/glossary.ts'
import { writeReports } from '../../reports/index.ts'

/** The buttons and the cursor's readout are of no use in a picture. */
const withoutControls = '.chart .tools, .readout { display: none !important }'

export async function timelineStill(page: Page, runDir: string): Promise<Buffer> {
  await open(page, runDir, { width: 1120, height: 1400 })
  const shot = await page.locator('.chart').screenshot({ style: withoutControls })
  return sharp(shot)
    .extend({ top: 16, bottom: 16, left: 16, right: 16, background: 'white' })
    .png({ palette: true, dither: 0 })
    .toBuffer()
}

/** What the reader of a failed run sees first. */
export async function failureStill(page: Page, runDir: string): Promise<Buffer> {
  await open(page, runDir, { width: 1440, height: 1140 })
  await page.locator('.lines [aria-current]').waitFor()
  return sharp(await page.screenshot())
    .png({ palette: true, dither: 0 })
    .toBuffer()
}

async function open(page: Page, runDir: string, viewport: { width: number; height: number }): Promise<void> {
  const { html } = await writeReports(runDir, { glossary: glossary(), allureReport: false })
  await page.setViewportSize(viewport)
  await page.emulateMedia({ colorScheme: 'light' })
  await page.goto(pathToFileURL(html).href)
}
