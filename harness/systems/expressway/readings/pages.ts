// What Haywire reads from a peer's web UI.
import { documentedFields } from '../access/clustering-fields.ts'
import { activityPages, type ActivityPage } from '../access/page-contents.ts'
import { inTouchBy } from '../peers.ts'
import { insteadOf, words } from '../labels.ts'
import type { Kind } from './kind.ts'
import { busyResult, likeTheConsole, oneFact, alarmsResult, listResult, peersResult } from './results.ts'
import { attemptToRead, Unreadable, unreadableIn } from '../../../unreadable.ts'
import type { ReadingResult } from '../../contract/reading.ts'

export const pageReadings = {
  'overview-page': {
    called: 'the page Status > Overview',
    source: 'Administrator Guide X15.0, Status and System Information',
    sameDuringLoss: true,
    async read({ pages, signal }) {
      const text = await pages.overview(signal)
      const version = /\bX\d+(?:\.\d+)+/i.exec(text)?.[0]
      if (version === undefined) throw new Unreadable(`expected the software version; got ${text.slice(0, 120)}`)
      return oneFact('version', version)
    },
  },
  'clustering-page': {
    called: 'the page System > Clustering',
    source: words.clustering.source,
    sameDuringLoss: new RegExp(`^(${documentedFields.map(RegExp.escape).join('|')})$`),
    async read({ node, pages, target, signal }) {
      const page = await pages.clusteringLayout(signal, documentedFields)
      const missing = documentedFields.filter(label => !page.labels.includes(label))
      const shown = attemptToRead(() => page.peers)
      const peers: ReadingResult =
        shown instanceof Unreadable
          ? { told: 'the peers are not read' }
          : peersResult(inTouchBy(shown, node, target), node, target)
      const state = attemptToRead(() => page.database)
      const database = state instanceof Unreadable ? 'not read' : state
      const unfinished = missing.length > 0 ? `it has no ${missing.join(', no ')}` : peers.differs
      return {
        told: `${peers.told}; the database is ${database}`,
        ...(unfinished === undefined ? {} : { differs: unfinished }),
        ...(missing.length > 0 ? { instead: insteadOf(missing, page.names) } : {}),
        facts: { ...peers.facts, database, ...page.values },
        ...(peers.working && { working: peers.working }),
        unreadable: unreadableIn(page),
      }
    },
  },
  'alarms-by-page': {
    called: 'the page Status > Alarms',
    source: words.alarms.source,
    read: async ({ pages, signal }) => alarmsResult(await pages.alarms(signal)),
  },
  'calls-by-page': listedOn('callStatus'),
  'registrations-by-page': listedOn('registrationsByDevice'),
  'trusted-cas': {
    called: 'the page Maintenance > Security > Trusted CA certificate',
    source: words.trustedCa.source,
    sameDuringLoss: true,
    read: async ({ pages, signal }) => listResult((await pages.trusted(signal)).toSorted()),
  },
  'deny-list-by-page': {
    called: 'the page Configuration > Registration > Deny List',
    source: words.denyList.source,
    sameDuringLoss: true,
    listsTestData: true,
    // This is the last page to be read, so log out afterwards.
    async read(parts) {
      try {
        return await likeTheConsole(parts, names => parts.pages.denied(parts.signal, names))
      } finally {
        await parts.pages.close()
      }
    },
  },
} satisfies Record<string, Kind>

function listedOn(page: ActivityPage): Kind {
  return {
    called: `the page ${activityPages[page].join(' > ')}`,
    source: words[page].source,
    read: async ({ pages, target, signal }) => busyResult(await pages.busyPeers(page, signal), target),
  }
}
