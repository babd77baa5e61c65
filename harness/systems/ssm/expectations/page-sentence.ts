// Judges the sentence beside the cluster's state on the High Availability Status page.
import type { Partially } from '../../../scenario/steps/matching.ts'
import { eventually, type PollResult } from '../../../time/eventually.ts'
import { Unreadable } from '../../../unreadable.ts'
import type { HaPage } from '../access/pages/high-availability.ts'
import { changed } from '../facts/values.ts'
import { otherWording, placeOf } from '../parse/wording.ts'
import { degradedSentence, normalSentence } from '../readings/high-availability.ts'

const fact = 'ha-sentence'
/** Corosync takes 7 s to give a server up, and the page follows. A sentence that lasts this long is another wording. */
const passingMs = 15_000
/** The end of a step's time is left unused, so that an aborted reading cannot make the step late. */
const reserveMs = 3000
const pauseMs = 500

/** A documented sentence is recognized by its words. Only the other documented sentence contradicts it. */
export function withDocumentedSentence(page: HaPage, { message: wanted }: Partially<HaPage>): HaPage {
  const sentences = [normalSentence, degradedSentence]
  if (!sentences.some(sentence => sentence === wanted)) return page
  return changed(page, {
    message: said => {
      const documented = sentences.filter(sentence => placeOf(sentence, said) >= 0)
      if (documented.length > 0) return documented.join(' ')
      const other = otherWording("the sentence beside the cluster's state", `it says ${JSON.stringify(said)}`)
      throw new Unreadable(other.message, { fact, isLeftOut: true })
    },
  })
}

/**
 * The page can show a lost heartbeat before the cluster has given the server up, with an undocumented sentence. So if
 * only that is left out, the page is read again for a while. The last reading counts, even if it is wrong or fails.
 */
export async function untilDocumented(
  read: (signal: AbortSignal) => Promise<PollResult<HaPage>>,
  endsAt: number,
  signal: AbortSignal,
): Promise<PollResult<HaPage>> {
  let last = read(signal)
  if (!lacksOnlySentence(await last)) return last
  const leftMs = Math.min(passingMs, Math.round(endsAt - reserveMs - performance.now()))
  if (leftMs <= 0) return last
  const stopsAt = performance.now() + leftMs
  const readAgain = async (until: AbortSignal): Promise<PollResult<undefined>> => {
    const began = performance.now()
    const reading = read(until)
    const isLacking = await reading.then(lacksOnlySentence, () => false)
    if (!until.aborted) last = reading
    // A reading that is cut short would leave a half-loaded page as the evidence.
    const fitsAgain = performance.now() - began + pauseMs < stopsAt - performance.now()
    return { value: undefined, satisfied: !isLacking || !fitsAgain, observed: 'another sentence' }
  }
  const waiting = { within: `${leftMs}ms`, every: `${pauseMs}ms`, signal } as const
  await eventually('the page has its documented sentence', readAgain, waiting).catch(() => undefined)
  return last
}

function lacksOnlySentence({ satisfied, leftOut = [] }: PollResult<HaPage>): boolean {
  return satisfied && leftOut.some(one => one.fact === fact)
}
