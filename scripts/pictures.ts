// `npm run pictures`: draws the pictures in docs/images from the recorded runs that are kept in scripts/pictures.
// `npm run pictures -- RUN [FAILED_RUN [PLAN_RUN]]` first replaces those recordings with the runs in these folders.
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { chromium } from 'playwright-core'
import { findBrowser } from '../harness/access/browser/browser.ts'
import { signedPageStill } from './pictures/acceptance.ts'
import { dashboardAnimation } from './pictures/dashboard.ts'
import { keepRecording, unpackRecording } from './pictures/recording.ts'
import { failureStill, timelineStill } from './pictures/report.ts'

const images = 'docs/images'
const pictures = [
  ['dashboard.gif', dashboardAnimation, 'failover'],
  ['timeline.png', timelineStill, 'failover'],
  ['report.png', failureStill, 'data-loss'],
  ['signed-page.png', signedPageStill, 'plan'],
] as const

const [newRun, newFailedRun, newPlanRun] = process.argv.slice(2)
if (newRun !== undefined) keepRecording('failover', newRun)
if (newFailedRun !== undefined) keepRecording('data-loss', newFailedRun)
if (newPlanRun !== undefined) keepRecording('plan', newPlanRun)

using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-pictures-'))
mkdirSync(images, { recursive: true })
const executablePath = findBrowser()
if (!executablePath) throw new Error('The pictures need Chromium. Run `npx haywire doctor --fix`.')
await using browser = await chromium.launch({
  executablePath,
  // If Chromium repaints only parts of a page, the shades of edges depend on timing, and so does the file.
  args: ['--disable-partial-raster', '--disable-gpu', '--disable-background-networking'],
})
const context = await browser.newContext({ locale: 'en-US', timezoneId: 'UTC', bypassCSP: true })
for (const [name, draw, recording] of pictures) {
  const picture = await draw(await context.newPage(), unpackRecording(recording, folder.path))
  writeFileSync(join(images, name), picture)
  process.stdout.write(`${images}/${name}  ${Math.round(picture.length / 1000)} KB\n`)
}
