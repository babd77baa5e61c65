// What Haywire reads from the platform's web UI.
import { isOwnTrouble } from '../../../access.ts'
import type { KeptBrowser } from '../../../access/browser/browser.ts'
import { Unreadable } from '../../../unreadable.ts'
import type { ReadingResult, Reading } from '../../contract/reading.ts'
import type { Wording } from '../../contract/labels.ts'
import { isSame } from '../facts/sections.ts'
import { loggedIn } from '../access/api.ts'
import { ZstackGui } from '../access/gui.ts'
import { platformOf } from '../access/platform.ts'
import { hostsPageRead } from '../facts/hosts-page.ts'
import type { ZstackTarget } from '../target.ts'
import { haSwitchIn, storagesIn, vmShown } from '../access/web-work.ts'
import { words } from '../labels.ts'
import { type Found, hostsResult, lines, sayHosts, withReasons } from './results.ts'

/** Checks and assertions use these names in `needs`. */
export { hostsPageRead }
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
function guiFor({ browser, target, access }: Found): ZstackGui {
  const [known, labels] = [opened.get(browser), JSON.stringify([target.words, target.readings, target.unwatched])]
  const gui = known?.labels === labels ? known.gui : new ZstackGui(target, browser, access)
  opened.set(browser, { labels, gui })
  return gui
}

async function readHostsPage(gui: ZstackGui, { target, signal }: Found): Promise<ReadingResult> {
  const otherHeadings = async (): Promise<Pick<ReadingResult, 'instead'>> => {
    const found = Object.entries(await gui.hostColumns(signal).catch(() => ({})))
    const labels: Wording = gui.wording
    const instead = found.filter(([label, heading]) => !labels[label]?.some(usual => isSame(usual, heading)))
    return instead.length > 0 ? { instead: Object.fromEntries(instead) } : {}
  }
  try {
    const hosts = await gui.hosts(signal)
    const result = { told: sayHosts(hosts), ...hostsResult(hosts), ...withReasons(hosts) }
    const doubt = result.unreadable?.find(({ isLeftOut }) => !isLeftOut)
    const { instead } = doubt ? await otherHeadings() : {}
    return instead ? { ...result, differs: doubt?.message, instead } : result
  } catch (error) {
    signal.throwIfAborted()
    // The caller tells Haywire's own trouble from a page that differs.
    if (isOwnTrouble(error) && !(error instanceof Unreadable)) throw error
    const unread = error instanceof Unreadable && { unreadable: [error] }
    if (error instanceof Unreadable && error.isLeftOut) return { told: '', ...unread }
    const differs = (error as Error).message.split('\n')[0] ?? `no hosts of ${target.name} are shown`
    return { told: '', differs, ...unread, ...(await otherHeadings()) }
  }
}
