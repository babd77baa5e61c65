// Polls the High Availability Status page at the VIP with a browser.
import { AccessError } from '../../../access.ts'
import type { HaPage } from '../access/pages/high-availability.ts'
import { sampleEvery, type Sampling } from '../../../probes/sampling.ts'
import { Unreadable } from '../../../unreadable.ts'
import { marked } from '../facts/values.ts'

const periodMs = 2000

/**
 * The page has its own 4 s timeout, whose error says what was shown instead. A browser failure gets a distinct error,
 * so that it is not mistaken for an outage.
 */
export function watchGui(gui: { glanceAtHaPage(signal: AbortSignal): Promise<HaPage> }, sampling: Sampling): void {
  sampleEvery(
    periodMs,
    { probe: 'gui', from: 'harness' },
    signal => gui.glanceAtHaPage(signal).then(marked, notTheProduct),
    sampling,
  )
}

function notTheProduct(error: unknown): never {
  if (error instanceof Unreadable) throw new Error(error.message, { cause: error })
  throw error instanceof AccessError ? new Error(`no browser: ${error.message}`, { cause: error }) : error
}
