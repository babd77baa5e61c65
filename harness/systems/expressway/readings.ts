// The table of all that Haywire reads from an Expressway cluster: each peer's console, web UI, XML and REST API.
import type { KeptBrowser } from '../../access/browser/browser.ts'
import type { MayDiffer } from '../../history/history.ts'
import type { Reader, Reading, ReadingResult } from '../contract/reading.ts'
import { dateHeader, readDateHeader } from '../shared/service-clock.ts'
import { peerEndpointsOf } from './peer-endpoints.ts'
import { ExpresswayConsole } from './access/console.ts'
import { singlePeerEndpoint } from './workload/sip-endpoints.ts'
import { expectOwnCertificate } from './faults/replace-certificate.ts'
import { PeerPages } from './access/pages.ts'
import type { ExpresswayTarget } from './target.ts'
import { certificateOf } from './access/api.ts'
import type { Kind } from './readings/kind.ts'
import { consoleReadings } from './readings/console.ts'
import { pageReadings } from './readings/pages.ts'
import { apiReadings } from './readings/api.ts'
import { oneFact } from './readings/results.ts'
import { taped } from '../../tape.ts'
import { AccessError } from '../../access.ts'
import { Unreadable } from '../../unreadable.ts'
import { sipOf } from './access/peer-trust.ts'

/** Keyed by the names that scenarios and checks use in `needs`. */
const kinds = {
  ...consoleReadings,
  ...pageReadings,
  ...apiReadings,
  'date-header': { ...dateHeader, read: ({ node, target }) => readDateHeader(peerEndpointsOf(target), node) },
  'server-certificate': {
    called: 'the server certificate',
    source: 'RFC 8446, 4.4.2',
    sameDuringLoss: true,
    read: ({ node, target, signal }) =>
      tapedAt(node, 'its certificate', async () => oneFact('fingerprint', await certificateOf(node, target, signal))),
  },
  'own-certificate': {
    called: 'the certificate that healing restores',
    source: 'the target file: `certificates`, `valid`',
    factless: true,
    where: ({ certificates }) => certificates !== undefined,
    async read({ node, target, signal }) {
      if (target.certificates?.[node])
        await tapedAt(node, 'whether it uses its own certificate', () => expectOwnCertificate(target, node, signal))
      return { told: 'the peer uses it' }
    },
  },
  registration: {
    called: 'a brief registration of a SIP endpoint',
    source: 'the target file: `sip`',
    factless: true,
    where: ({ sip }) => sip !== undefined,
    async read({ node, target, signal }) {
      const own = target.nodes.find(({ name }) => name === node)
      const sip = sipOf(target)
      if (!own || !sip) return { told: 'not tried' }
      return tapedAt(node, 'a SIP registration', async () => {
        const endpoint = singlePeerEndpoint(own, sip)
        try {
          return { told: `registered with ${await endpoint.register(signal)}` }
        } catch (cause) {
          if (cause instanceof AccessError) throw cause
          const hint = 'Since X14.2, SIP is off on a new system: see Configuration > Protocols > SIP.'
          throw new Error(`${(cause as Error).message}. ${hint}`, { cause })
        } finally {
          await endpoint.leave()
        }
      })
    },
  },
} satisfies Record<string, Kind>

/** For what a saved check would miss, because it opens a connection of its own. */
function tapedAt<T>(at: string, ask: string, read: () => Promise<T>): Promise<T> {
  return taped(() => ({ at, ask }), read)
}

export type ReadingName = keyof typeof kinds

export function readings(target: ExpresswayTarget): Reading<ExpresswayTarget>[] {
  return Object.entries(kinds as Record<string, Kind>).flatMap(([name, { where = () => true, read, ...kind }]) =>
    where(target)
      ? target.nodes.map(({ name: node }) => ({
          name,
          ...kind,
          ...(name in pageReadings && { inBrowser: true }),
          node,
          read: (parts: Reader<ExpresswayTarget>) =>
            read({
              ...parts,
              node,
              console: new ExpresswayConsole(parts.access),
              pages: pagesFor(parts, node),
            }).catch(unreadableFact),
        }))
      : [],
  )
}

/** The reading has answered, and only its fact is unreadable or not checked. */
function unreadableFact(error: unknown): ReadingResult {
  if (!(error instanceof Unreadable) || error.fact === undefined) throw error
  return { told: '', unreadable: [error] }
}

/** Facts that may differ between the start and the end of a scenario. */
export const mayDiffer: MayDiffer[] = [
  { fact: '^version: .*(?:Uptime|Time)$', why: 'it is a time' },
  { fact: '^settings: SystemUnit Maintenance', why: 'a restart ends the maintenance mode' },
]

/** The speed of these pages is not being judged. */
const timeoutFactor = 5
/** One login for all pages of a peer. */
const opened = new WeakMap<KeptBrowser, Map<string, PeerPages>>()

function pagesFor({ browser, target, access }: Reader<ExpresswayTarget>, node: string): PeerPages {
  const all = opened.get(browser) ?? new Map<string, PeerPages>()
  opened.set(browser, all)
  // A reader is tied to its labels, so different labels need a new one.
  const key = `${node} ${JSON.stringify(target.words ?? {})}`
  const pages = all.get(key) ?? new PeerPages(target, node, browser, timeoutFactor, { access })
  all.set(key, pages)
  return pages
}

/** Logs out of the sessions that the readings opened. */
export async function closeReadings(browser: KeptBrowser): Promise<void> {
  await Promise.all(Array.from(opened.get(browser)?.values() ?? [], pages => pages.close()))
}
