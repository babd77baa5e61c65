// `npm run pictures`: draws the README's pictures from the recorded run that is kept in scripts/pictures.
// `npm run pictures -- RUN` first replaces that recording with the run in the folder RUN.
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { chromium } from 'playwright-core'
import { findBrowser } from '../harness/access/browser.ts'
import { dashboardAnimation } from './pictures/dashboard.ts'
import { keepRecording, unpackRecording } from './pictures/recording.ts'
import { timelineStill } from './pictures/timeline.ts'

const images = 'docs/images'
const pictures = { 'dashboard.gif': dashboardAnimation, 'timeline.png': timelineStill }

const [newRun] = process.argv.slice(2)
if (newRun !== undefined) keepRecording(newRun)

using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-pictures-'))
const runDir = unpackRecording(folder.path)
mkdirSync(images, { recursive: true })
const executablePath = findBrowser()
if (!executablePath) throw new Error('The pictures need Chromium. Run `npx haywire doctor --fix`.')
await using browser = await chromium.launch({
  executablePath,
  // If Chromium repaints only parts of a page, the shades of edges depend on timing, and so does the file.
  args: ['--disable-partial-raster', '--disable-gpu', '--disable-background-networking'],
})
const context = await browser.newContext({ locale: 'en-US', timezoneId: 'UTC', bypassCSP: true })
for (const [name, draw] of Object.entries(pictures)) {
  const picture = await draw(await context.newPage(), runDir)
  writeFileSync(join(images, name), picture)
  process.stdout.write(`${images}/${name}  ${Math.round(picture.length / 1000)} KB\n`)
}
