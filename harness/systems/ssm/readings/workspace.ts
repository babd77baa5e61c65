// What Haywire reads from the admin workspace and its configuration windows.
import type { Seen } from '../../../access/browser/page-query.ts'
import type { SsmGui, Way } from '../access/gui.ts'
import { readSecurityPage, security } from '../access/pages/security.ts'
import { readSchedules, readSynchronizations, synchronization } from '../access/pages/synchronization.ts'
import { readSystemHealth } from '../access/pages/system-health.ts'
import { tiles } from '../access/pages/workspace.ts'
import { usual, words, type SsmWord } from '../labels.ts'
import { type Kind, rowsResult, lacking } from './kind.ts'

export const workspaceReadings = {
  'workspace-tiles': {
    called: 'the tiles of the admin workspace',
    source: words.product.source,
    sameDuringLoss: true,
    async read(gui, { signal }) {
      const { title, tiles: shown } = await gui.workspace(signal)
      return {
        told: shown.join(', '),
        ...lacking([...tiles], shown),
        facts: { title, tiles: shown.join('\n') },
      }
    },
  },
  'system-health': {
    called: 'the System Health panel',
    source: words.normal.source,
    sameDuringLoss: /^version$/,
    async read(gui, { signal }) {
      const { verdict, server, version } = await readOnceShown(gui, [], 'Connected Users', readSystemHealth, signal)
      return { told: `${server}: ${verdict}`, facts: { verdict, version }, working: [server] }
    },
  },
  'security-page': {
    called: 'the Security window',
    secondLogin: true,
    source: words.smartLicensing.source,
    sameDuringLoss: true,
    async read(gui, { signal }) {
      const { hostCommonName, certificateCommonName } = await readOnceShown(
        gui,
        security,
        'Host Common Name',
        readSecurityPage,
        signal,
      )
      return { told: hostCommonName || 'no Host Common Name', facts: { hostCommonName, certificateCommonName } }
    },
  },
  'network-page': {
    called: 'the Network window',
    source: words.networkInterface.source,
    sameDuringLoss: true,
    async read(gui, { signal }) {
      const { interface: name, state, link, tabs } = await gui.network(signal)
      return {
        told: `${name} ${state}`,
        ...lacking(['general', 'networkInterface', 'proxy'], tabs),
        facts: { [name]: state, link, tabs: tabs.join('\n') },
      }
    },
  },
  'accounts-page': listIn('accounts', 'account'),
  'synchronization-page': listIn('synchronization'),
  'schedules-page': {
    called: 'the schedules in the Synchronization window',
    secondLogin: true,
    source: words.synchronization.source,
    sameDuringLoss: true,
    read: (gui, { signal }) =>
      gui.on(
        synchronization,
        async reader => {
          const page = await reader.until('the accounts', seen => readSynchronizations(seen) && seen, signal)
          if (!page.shows('Schedules')) return { told: '', differs: 'it has no tab Schedules' }
          await reader.press('Schedules', signal)
          const rows = await reader.until('the schedules', readSchedules, signal)
          return rowsResult(rows.map(({ name, frequency }) => `${name} ${frequency}`))
        },
        signal,
      ),
  },
} satisfies Record<string, Kind>

/** Waits only for the label, so that a release with another layout costs no timeout. */
async function readOnceShown<T>(
  gui: SsmGui,
  way: Way,
  label: string,
  read: (seen: Seen) => T | undefined,
  signal: AbortSignal,
): Promise<T> {
  const isShown = (seen: Seen): boolean => seen.phrases.some(({ text, name }) => `${name} ${text}`.includes(label))
  const found = read(await gui.read(way, seen => (isShown(seen) ? seen : undefined), signal))
  if (found === undefined) throw new Error(`it shows ${label}, but in a layout that Haywire does not know`)
  return found
}

/** A reading of a window that has a table with any columns. */
function listIn(window: 'accounts' | 'synchronization', head?: SsmWord): Kind {
  return {
    called: `the ${usual[window][0]} window`,
    source: words[window].source,
    sameDuringLoss: true,
    async read(gui, { signal }) {
      const rows = await gui.read([words[window].is], seen => rowsOn(seen, head && usual[head][0]), signal)
      return rowsResult(rows)
    },
  }
}

/** One line per table row; undefined until there is a table with this heading. */
function rowsOn({ phrases }: Seen, head: string | undefined): string[] | undefined {
  const cells = phrases.filter(({ role }) => ['cell', 'gridcell', 'columnheader', 'rowheader'].includes(role))
  if (cells.length === 0 || (head !== undefined && !cells.some(({ text }) => text === head))) return undefined
  const rows = Map.groupBy(cells, ({ path }) => path.slice(0, -1).join('.'))
  return [...rows.values()].map(row =>
    row
      .map(({ text }) => text)
      .join(' ')
      .trim(),
  )
}
