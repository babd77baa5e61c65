// Allure draws trends from the previous report's `history/` folder, which it leaves out of a single-file report.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

/** Writes the history files that are embedded in the page into a folder beside it. */
export function unpackAllureHistory(page: string): void {
  const folder = join(dirname(page), 'history')
  mkdirSync(folder, { recursive: true })
  const embedded = readFileSync(page, 'latin1').matchAll(/\bd\('history\/([a-z-]+\.json)','([^']*)'\)/g)
  for (const [, name = '', base64 = ''] of embedded) writeFileSync(join(folder, name), Buffer.from(base64, 'base64'))
}
