// report.html in a browser: it opens on the failure, and its logs follow the cursor and the filters.
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import { findBrowser, KeptBrowser } from '../../../harness/access/browser/browser.ts'
import { logFile } from '../../../reports/html/logs/log-file.ts'
import { htmlReport } from '../../../reports/html/report.ts'
import { literalRun, logLine } from './runs.ts'

test.skipIf(findBrowser() === undefined)(
  'a reader gets from the failure to its log line',
  { timeout: 180_000 },
  async () => {
    const markup = '<img src=x onerror=alert(1)> ERROR: took the role back'
    const { folder, report, exhibits } = literalRun({
      failsAt: [50_000, 120_000],
      logs: {
        a: [logLine(49_950, markup)],
        b: Array.from({ length: 1900 }, (_, n) => logLine(n * 100, `heartbeat ${n}`)),
      },
    })
    const file = join(folder, 'report.html')
    writeFileSync(file, htmlReport(report, exhibits, { saveLogs: logs => writeFileSync(join(folder, logFile), logs) }))
    const browser = new KeptBrowser()
    onTestFinished(() => browser.close())
    const page = await (await browser.launched()).newPage({ viewport: { width: 1400, height: 900 } })
    page.setDefaultTimeout(0)
    const errors: string[] = []
    page.on('pageerror', error => errors.push(error.message))
    page.on('console', message => errors.push(message.text()))
    const lines = (): Promise<string[]> => page.locator('.lines .message').allTextContents()
    const current = page.locator('.lines [aria-current]')

    await page.goto(pathToFileURL(file).href)
    expect(await current.textContent()).toBe('50.000Seen: a is primary')
    expect(await page.locator('.excerpt').textContent()).toContain(markup)
    expect((await page.locator('.failures').boundingBox())?.y).toBeLessThan(200)
    expect(await lines()).toEqual(['+1,899 similar ha[7]: heartbeat 0', `error ha[7]: ${markup}`])

    await page.getByLabel('Fold repeats').uncheck()
    await page.getByText('Proof from the history').click()
    await page.getByRole('button', { name: '120.000 s' }).first().click()
    expect(await current.textContent()).toBe('120.000bha[7]: heartbeat 1200')
    await page.locator('.chart > canvas').hover({ position: { x: 200, y: 50 } })
    expect(await current.textContent()).not.toContain('heartbeat 1200')
    // On its way to the logs the pointer crosses the timeline, which must not lose the place.
    await page.locator('.logs h3').hover()
    await page.getByText('heartbeat 1201').click()
    expect(await page.locator('.readout dd').first().textContent()).toBe('120.100 s (14:27:08.100 UTC)')

    await page.getByLabel('Filter the logs by text').fill('HEARTBEAT 189 !1189 !90 !91 !92 !93 !94 !95 !96 !97 !98')
    expect(await lines()).toEqual(['ha[7]: heartbeat 189', 'ha[7]: heartbeat 1899'])
    await page.getByLabel('Filter the logs by text').clear()
    await page.getByLabel('Level').selectOption('error')
    expect(await lines()).toEqual([`error ha[7]: ${markup}`])
    await page.getByLabel('a', { exact: true }).uncheck()
    expect(await lines()).toEqual([])
    expect(errors).toEqual([])

    rmSync(join(folder, logFile))
    await page.reload()
    await page.getByText('Logs can hold secrets').waitFor()
    expect(await current.textContent()).toBe('50.000Seen: a is primary')
    expect(await page.content()).not.toMatch(/heartbeat|took the role back/)
  },
)
