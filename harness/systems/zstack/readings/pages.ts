// What Haywire reads from the platform's web UI.
import type { KeptBrowser } from '../../../access/browser/browser.ts'
import type { ReadingResult, Reading } from '../../contract/reading.ts'
import { loggedIn } from '../access/api.ts'
import { ZstackGui } from '../access/gui.ts'
import { platformOf } from '../access/platform.ts'
import type { ZstackTarget } from '../target.ts'
import { haSwitchIn, storagesIn, vmShown } from '../access/web-work.ts'
import { words } from '../labels.ts'
import { type Found, hostsResult, lines } from './results.ts'

/** Checks and assertions use these names in `needs`. */
export const hostsPageRead = 'hosts-page'
export const settingsPageRead = 'settings-page'
export const storagesPageRead = 'storages-page'
export const vmsPageRead = 'vms-page'

export function pages(target: ZstackTarget): Reading<ZstackTarget>[] {
  const page = (
    name: string,
    called: string,
    source: string,
    read: (gui: ZstackGui, found: Found) => Promise<ReadingResult>,
  ) => ({
    name,
    called: `${called} in the web UI`,
    source,
    sameDuringLoss: /^(names of |HA switch)/,
    async read(found: Found) {
      const gui = guiFor(found)
      const result = await read(gui, found)
      await gui.leave(found.signal)
      return result
    },
  })
  const hosts = page(hostsPageRead, 'the hosts', words.hostAddress.source, readHostsPage)
  if (target.businessVms === undefined) return [hosts]
  return [
    hosts,
    page(settingsPageRead, 'the HA switch', words.haSwitch.source, async (gui, { signal }) => {
      const value = await haSwitchIn(gui, signal)
      return { told: `${words.haSwitch.is} is ${value}`, facts: { 'HA switch': value } }
    }),
    page(storagesPageRead, 'the storages', words.urlColumn.source, async (gui, { signal }) => {
      const storages = await storagesIn(gui, signal)
      const rows = storages.map(({ url, ready }) => `${url} ${ready}`)
      return {
        told: rows.join(', '),
        facts: { storages: lines(rows), 'names of storages': storages.map(({ url }) => url).join('\n') },
      }
    }),
    page(vmsPageRead, 'business VMs', words.vmInstances.source, async (gui, found) => {
      const { vms } = await loggedIn(found, api => platformOf(found.target, api)(found.signal))
      const names = vms.flatMap(({ name, alike }) => (alike ? [] : [name]))
      return { told: `${await vmShown(gui, names, found.signal)} can be selected` }
    }),
  ]
}

const opened = new WeakMap<KeptBrowser, { labels: string; gui: ZstackGui }>()

/** All pages share one login, because the platform allows only so many. */
function guiFor({ browser, target }: Found): ZstackGui {
  const [known, labels] = [opened.get(browser), JSON.stringify(target.words ?? {})]
  const gui = known?.labels === labels ? known.gui : new ZstackGui(target, browser)
  opened.set(browser, { labels, gui })
  return gui
}

async function readHostsPage(gui: ZstackGui, { target, signal }: Found): Promise<ReadingResult> {
  try {
    const hosts = await gui.hosts(signal)
    return {
      told: hosts.map(({ node, state, status }) => `${node} ${state}, ${status}`).join('; '),
      ...hostsResult(hosts),
    }
  } catch (error) {
    signal.throwIfAborted()
    const instead = await gui.hostColumns(signal).catch(() => ({}))
    const differs = (error as Error).message.split('\n')[0] ?? `no hosts of ${target.name} are shown`
    return { told: '', differs, ...(Object.keys(instead).length > 0 ? { instead } : {}) }
  }
}
