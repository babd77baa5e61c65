// Assertions about what the windows of the admin workspace show.
import { NoPage } from '../../../access/browser/tab.ts'
import type { ClusterNode } from '../../../cluster.ts'
import { message } from '../../../message.ts'
import { pageTitle } from '../../../scenario/titles.ts'
import { say, shows, type Partially } from '../../../scenario/steps/matching.ts'
import { eventLogs, lostEvents, readEvents } from '../access/pages/event-log.ts'
import type { Way } from '../access/gui.ts'
import type { HaPage } from '../access/pages/high-availability.ts'
import type { NetworkPage } from '../access/pages/network.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import { readSystemHealth, type SystemHealth } from '../access/pages/system-health.ts'
import { anyOf, usual, type SsmWord } from '../labels.ts'
import type { SsmParts } from './parts.ts'
import { milliseconds } from '../../../time/duration.ts'
import { NotObserved, type PollResult } from '../../../time/eventually.ts'
import { Unreadable } from '../../../unreadable.ts'
import { changed } from '../facts/values.ts'
import { otherWording } from '../parse/wording.ts'
import { untilDocumented, withDocumentedSentence } from './page-sentence.ts'

interface Window {
  way: Way
  shows: SsmWord[]
  /** the entry of the table that reads it on the healthy cluster */
  reading: string
}

/** The windows that need no setup, and words that each must show. */
const windows: Window[] = [
  { way: [], shows: ['supportCenter', 'accounts'], reading: 'workspace-tiles' },
  { way: ['High Availability Status'], shows: ['activeServer', 'standbyServer', 'heartbeat'], reading: 'ha-page' },
  { way: ['Accounts'], shows: ['accountStatus', 'account'], reading: 'accounts-page' },
  { way: ['Network'], shows: ['networkInterface', 'general'], reading: 'network-page' },
]
/** For each part of the High Availability Status page, the reading that verifies it on the healthy cluster. */
const readingOf: Record<string, string | undefined> = {
  message: 'ha-sentence',
  tabs: 'ha-tabs',
  systemInformation: 'system-information',
} satisfies Partial<Record<keyof HaPage, string>>
/** How often each window is loaded: enough to catch a server that fails one page in four. */
const rounds = 3

/** Options for a page assertion. `on` reads the page at that server's own address instead of the VIP. */
export interface ExpectPageOptions extends ExpectOptions {
  on?: ClusterNode
}

/** Expects a series of page loads to succeed without a single failure. */
export async function expectEveryPage(ssm: SsmParts): Promise<void> {
  const wanted = Array.from({ length: rounds }, () => windows).flat()
  await ssm.story.expect(
    message('step.pages-in-row-at-vip', '{number} pages in a row load at the VIP', { number: wanted.length }),
    {
      check: 'gui-as-documented',
      needs: ['ha-page'],
      expected: `${windows.map(nameOf).join(', ')}: each time`,
      look: async signal => {
        const missing: string[] = []
        const read = ({ way, shows }: Window): Promise<true> =>
          ssm.gui.read(way, (seen, words) => shows.some(word => seen.shows(anyOf(words[word]))) || undefined, signal)
        const unknown = new Map<Window, Unreadable>()
        for (const window of wanted) {
          if (unknown.has(window)) continue
          await read(window)
            .catch((error: unknown) => {
              // A busy host can delay a healthy page, so retry a timeout once.
              if (error instanceof NoPage && isLate(error)) return read(window)
              throw error
            })
            .catch((error: unknown) => {
              const differed = ssm.cluster.target.unwatched?.[window.reading]
              if (differed !== undefined && isOtherWording(error))
                unknown.set(window, otherWording(nameOf(window), differed))
              else if (error instanceof NoPage) missing.push(`${nameOf(window)}: ${error.message}`)
              else if (error instanceof Unreadable) unknown.set(window, error)
              else throw error
            })
        }
        const leftOut = [...unknown.values()]
        const doubt = leftOut.find(({ isLeftOut }) => !isLeftOut)
        if (doubt && missing.length === 0) throw doubt
        return {
          value: missing,
          satisfied: missing.length === 0,
          leftOut,
          observed:
            missing.length === 0
              ? message('reason.all-of-them', 'all {number}', { number: wanted.length - unknown.size * rounds })
              : `${missing.length} of ${wanted.length} failed to load: ${missing.join('; ')}`,
        }
      },
    },
  )
}

export async function loggedEvents(ssm: SsmParts): Promise<string[]> {
  if (ssm.cluster.target.unwatched?.['event-log'] !== undefined) return []
  return ssm.story.step(message('step.read-event-logs', 'read the Event Logs'), () =>
    ssm.gui.read(eventLogs, readEvents, ssm.story.signal),
  )
}

export async function expectEvents(ssm: SsmParts, before: string[]): Promise<void> {
  await ssm.story.expect(message('step.event-logs-at-vip', 'Event Logs at the VIP'), {
    check: 'gui-as-documented',
    needs: ['event-log'],
    expected: `the ${before.length} earlier events, the newest being: ${before[0] ?? 'none'}`,
    within: ssm.timeouts.view,
    look: async signal => {
      const events = await ssm.gui.read(eventLogs, readEvents, signal)
      const timesIn = (list: string[], event: string): number => list.filter(each => each === event).length
      const missing = lostEvents(before, events)
      const doubled = before.filter(event => timesIn(events, event) > timesIn(before, event))
      return {
        value: missing,
        satisfied: before.length > 0 && missing.length + doubled.length === 0,
        observed:
          missing.length > 0
            ? `${missing.length} of them are missing, for example ${missing[0]}`
            : doubled.length > 0
              ? `${doubled.length} of them are duplicated, for example ${doubled[0]}`
              : `${events.length} events`,
      }
    },
  })
}

export async function expectPage(
  ssm: SsmParts,
  page: Partially<HaPage>,
  wait: ExpectOptions = {},
): Promise<HaPage | undefined> {
  // Skip the parts that even the healthy cluster did not show as documented.
  const { unwatched = {} } = ssm.cluster.target
  const parts = Object.entries(page).map(([part, value]) => ({ part, value, reading: readingOf[part] ?? 'ha-page' }))
  const watched = parts.filter(({ reading }) => unwatched[reading] === undefined)
  const expected: Partially<HaPage> = Object.fromEntries(watched.map(({ part, value }) => [part, value]))
  const read = async (signal: AbortSignal): Promise<PollResult<HaPage>> =>
    shows(withDocumentedSentence(await ssm.gui.haPage(signal), expected), expected)
  const endsAt = performance.now() + milliseconds(wait.within ?? '0s')
  return ssm.story.expect(message('step.high-availability-status-at-vip', 'High Availability Status at the VIP'), {
    check: 'gui-as-documented',
    needs: (watched.length > 0 ? watched : parts).map(({ reading }) => reading),
    expected: say(expected),
    every: '500ms',
    ...wait,
    look: signal => untilDocumented(read, endsAt, signal),
  })
}

export async function expectWorkspace(
  ssm: SsmParts,
  expected: { title: string; tiles: string[] },
  { on, ...wait }: ExpectPageOptions = {},
): Promise<void> {
  const gui = on ? ssm.guiOf(on) : ssm.gui
  await ssm.story.expect(
    on
      ? message('step.admin-workspace-on-its-own-address', 'the admin workspace of {node} on its own address', {
          node: on,
        })
      : message('step.admin-workspace', 'the admin workspace'),
    {
      check: 'gui-as-documented',
      needs: ['workspace-tiles'],
      expected: say(expected),
      ...wait,
      look: async signal => shows(changed(await gui.workspace(signal), { title: knownTitle }), expected),
    },
  )
}

function knownTitle(title: string): string {
  if (title === '') throw otherWording("the product's name", `the page does not say ${usual.product[0]}`)
  return title
}

export async function expectSystemHealth(
  ssm: SsmParts,
  expected: Partially<SystemHealth>,
  wait: ExpectOptions = {},
): Promise<void> {
  await ssm.story.expect(pageTitle('System Health'), {
    check: 'gui-as-documented',
    expected: say(expected),
    every: '500ms',
    ...wait,
    look: async signal => shows(await ssm.gui.read([], readSystemHealth, signal), expected),
  })
}

export async function expectNetwork(
  ssm: SsmParts,
  expected: Partially<NetworkPage>,
  { on, ...wait }: ExpectPageOptions = {},
): Promise<void> {
  const gui = on ? ssm.guiOf(on) : ssm.gui
  await ssm.story.expect(
    on
      ? message('step.its-own-address', '{page} of {node} on its own address', { page: 'Network', node: on })
      : pageTitle('Network'),
    {
      check: 'gui-as-documented',
      needs: ['network-page'],
      expected: say(expected),
      ...wait,
      look: async signal => shows(await gui.network(signal), expected),
    },
  )
}

/** The window has loaded with other words, or the workspace has no tile of that name. */
function isOtherWording(error: unknown): boolean {
  return (
    error instanceof Unreadable || (error instanceof NoPage && error.cause instanceof NotObserved && !isLate(error))
  )
}

function isLate({ message }: NoPage): boolean {
  return message === 'timeout' || message.startsWith('not within')
}

function nameOf({ way }: { way: Way }): string {
  return String(way.at(-1) ?? 'the workspace')
}
