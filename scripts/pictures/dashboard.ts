// Films the dashboard while it replays a run, from just before the first fault to the verdict.
import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Page } from 'playwright-core'
import sharp from 'sharp'
import { readHistory, type History } from '../../harness/history/history.ts'

interface Frame {
  /** The moment of the run, in ms. */
  t: number
  shownMs: number
}

const viewport = { width: 1120, height: 630 }
/** How much of the run lies between two frames. */
const stepMs = 2000
const frameMs = 400

/** Returns a GIF. Each frame is a paused moment of the replay, so a busy machine draws the same frames. */
export async function dashboardAnimation(page: Page, runDir: string): Promise<Buffer> {
  const frames = framesOf(readHistory(join(runDir, 'history.jsonl')))
  const server = spawn(process.execPath, ['app/cli/main.ts', 'dashboard', runDir], {
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  try {
    const { value: address } = await createInterface(server.stdout)[Symbol.asyncIterator]().next()
    if (address === undefined) throw new Error('The dashboard did not start. Its message is above.')
    await page.addInitScript(withholdEvidence)
    await page.setViewportSize(viewport)
    await page.emulateMedia({ colorScheme: 'dark' })
    await page.goto(address)
    const shots: Buffer[] = []
    for (const { t } of frames) shots.push(await shotAt(page, t))
    return await sharp(shots, { join: { animated: true } })
      .gif({ delay: frames.map(({ shownMs }) => shownMs), loop: 0, colours: 64, dither: 0 })
      .toBuffer()
  } finally {
    await page.close()
    server.kill()
  }
}

function framesOf(history: History): Frame[] {
  const faults = history.filter(({ type }) => type === 'fault')
  const [first, last] = [faults[0], faults.at(-1)]
  if (!first || !last) throw new Error('The recorded run has no fault, so there is no failover to show.')
  const recovered = history.find(event => event.type === 'step' && event.phase === 'end' && event.t > last.t) ?? last
  const length = Math.ceil((recovered.t - first.t) / stepMs) + 1
  return [
    { t: first.t - 500, shownMs: 2000 },
    ...Array.from({ length }, (_, index) => ({ t: first.t + (index + 1) * stepMs, shownMs: frameMs })),
    { t: Math.max(...history.map(({ t }) => t)), shownMs: 4000 },
  ]
}

async function shotAt(page: Page, t: number): Promise<Buffer> {
  await seekTo(page, t)
  return page.screenshot({ animations: 'disabled' })
}

/** Pauses the replay at that moment, and waits until it is drawn. */
export async function seekTo(page: Page, t: number): Promise<void> {
  // The slider gets its length once the page has received the whole run.
  await page.waitForFunction(() => Number(document.querySelector<HTMLInputElement>('#seek')?.max) > 1)
  await page.evaluate(async t => {
    const slider = document.querySelector('#seek') as HTMLInputElement
    slider.value = String(t)
    slider.dispatchEvent(new Event('input'))
    // Each redraw sets this attribute.
    const redrawn = (): Promise<void> =>
      new Promise(resolve => new MutationObserver(() => resolve()).observe(slider, { attributeFilter: ['max'] }))
    // The first one changes the layout, and the second one draws into the new sizes.
    await redrawn()
    await redrawn()
  }, t)
}

/** Runs in the page, which then hides its panel of raw command output: nobody could read that in an animation. */
function withholdEvidence(): void {
  const fetchAll = window.fetch.bind(window)
  window.fetch = (url, init) =>
    typeof url === 'string' && url.includes('/evidence') ? Promise.reject(new Error('withheld')) : fetchAll(url, init)
}
