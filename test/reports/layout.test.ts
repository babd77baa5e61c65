// report.html and the dashboard are readable in a real browser, on a laptop, a projector and a phone.
import { pathToFileURL } from 'node:url'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { glossary as realGlossary } from '../../app/run/glossary.ts'
import { findBrowser, KeptBrowser } from '../../harness/access/browser/browser.ts'
import { startClock } from '../../harness/time/clock.ts'
import { serveDashboard } from '../../reports/dashboard/serve.ts'
import { writeReports } from '../../reports/index.ts'
import { seekTo } from '../../scripts/pictures/dashboard.ts'
import { unpackRecording } from '../../scripts/pictures/recording.ts'
import { isInFullView, layoutDefects } from './layout-defects.ts'
import { temporaryFolder } from './literal.ts'
import { judgedLine, recordPlanRun } from './test-plan/literal.ts'

const windows = [
  { width: 1440, height: 900 },
  { width: 1024, height: 768 },
  { width: 390, height: 844 },
]

/** Each of these opens in full on a click, is repeated elsewhere, or is only for screen readers. */
const mayBeCut = '.lines li, .evidence .open, #result .why, #scenario, .unseen'

const glossary = realGlossary()

function planRun(): string {
  const title = `<b>An account</b> survives on ${'licence_server_'.repeat(5)}, ${'and on the standby '.repeat(6)}`
  return recordPlanRun([
    { id: '5.10', title, expected: title, steps: ['pass', 'attested', 'fault'] },
    { id: '5.2', steps: ['fail', 'unreached'] },
    { id: '5.3', chosen: false },
  ])
}

describe.skipIf(findBrowser() === undefined)('layout', { timeout: 180_000 }, () => {
  const browser = new KeptBrowser()
  const errors: string[] = []
  let page: Page
  beforeAll(async () => {
    page = await (await browser.launched()).newPage()
    page.setDefaultTimeout(0)
    page.on('pageerror', ({ message }) => errors.push(message))
  }, 180_000)
  afterAll(() => browser.close())

  async function openReport(runDir: string): Promise<void> {
    const { html } = await writeReports(runDir, { glossary, allureReport: false })
    await page.goto(pathToFileURL(html).href)
  }

  /** Scrolls to the element if one is given. */
  async function expectReadable(visible: string, scroll?: [selector: string, ScrollLogicalPosition]): Promise<void> {
    for (const size of windows) {
      await page.setViewportSize(size)
      // The timeline takes its new height in the frame after a resize.
      await page.evaluate(() => new Promise(drawn => requestAnimationFrame(() => requestAnimationFrame(drawn))))
      if (scroll) await page.locator(scroll[0]).evaluate((one, block) => one.scrollIntoView({ block }), scroll[1])
      const where = `at ${size.width} × ${size.height}`
      expect.soft(await page.evaluate(layoutDefects, mayBeCut), where).toEqual([])
      expect.soft(await page.locator(visible).evaluate(isInFullView), `${visible} in view ${where}`).toBe(true)
    }
    expect(errors).toEqual([])
  }

  test('the readout is in view at both ends of the timeline, and nothing covers it', async () => {
    await openReport(unpackRecording('data-loss', temporaryFolder()))
    await page.locator('.lines [aria-current]').waitFor()
    await expectReadable('.readout', ['.chart', 'start'])
    await expectReadable('.readout', ['.legend', 'center'])
  })

  test("a plan's report says on its first screen what was tested", async () => {
    await openReport(planRun())
    await expectReadable('.tested')
  })

  test('the dashboard shows a step with its judged line, and ends with all cases', async () => {
    const dashboard = await serveDashboard({ glossary, measured: { outages: () => [], made: () => [] } })
    onTestFinished(() => dashboard.close())
    await dashboard.show({ runDir: planRun(), clock: startClock(), secrets: [], lasts: false }).end()
    await page.goto(dashboard.viewers)
    await seekTo(page, 12_500)
    expect(await page.locator('#console mark').textContent()).toBe(`${judgedLine}\n`)
    expect(await page.locator('#question, #sentence, #detail').allTextContents()).toEqual([
      'Case 5.10, step 3 of 3',
      'Action 3',
      'Expected: b is the master\npower off a · injected',
    ])
    await expectReadable('#sentence')
    await seekTo(page, Number.MAX_SAFE_INTEGER)
    expect(await page.locator('#result li').allTextContents()).toEqual([
      expect.stringMatching(/^✓5\.10 <b>An account<\/b> .* \(attested\)$/),
      '✗5.2 Title of 5.2Step 1 failed: Action 1',
      '–5.3 Title of 5.3 (not run)It was not selected',
    ])
    await expectReadable('#sentence')
  })
})
