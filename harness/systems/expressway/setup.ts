// The questions and lookups with which `target new` creates an Expressway target file.
import { isIP } from 'node:net'
import { shownAt } from '../../access/browser/tab.ts'
import type { Acquaintance, Setup } from '../contract/setup.ts'
import { ExpresswayConsole } from './access/console.ts'
import { PeerPages } from './access/pages.ts'
import { clusterSettingsOn, primaryOf } from './access/settings.ts'
import type { ExpresswayTarget } from './target.ts'
import { Unreadable } from '../../unreadable.ts'

export const setup: Setup<ExpresswayTarget> = {
  // A reboot takes about 5 min.
  usualOutage: '6min',
  user: 'admin',
  entries: [undefined],
  networks: ['public'],
  asks: [
    { key: 'web.username', asks: 'Web UI username', usual: () => 'admin' },
    { key: 'web.password', asks: 'Web UI password', secret: true },
    {
      key: 'web.domain',
      asks: 'Domain, if the peers’ certificates are issued to NODE.DOMAIN',
      usual: () => '',
    },
    {
      key: 'sip.domain',
      asks: 'SIP domain, if Haywire may register SIP endpoints during a run',
      usual: () => '',
    },
  ],
  async introduce(access, node, signal) {
    const console = new ExpresswayConsole(access)
    const peers = await console.peers(node, signal).then(Object.keys, async (error: unknown) => {
      if (!(error instanceof Unreadable)) throw error
      // `target check` says later how to read their states.
      return (await clusterSettingsOn(console, node, signal)).peers.map(({ address }) => address)
    })
    const own = Object.values(access.target.nodes.find(({ name }) => name === node)?.addresses ?? {})
    // The primary may not be among the target's nodes yet.
    const primary = await primaryOf(console, access.target, signal).catch(() => undefined)
    return {
      role: primary === node ? 'the configuration primary' : 'a peer',
      others: peers
        .filter(address => !own.includes(address))
        .map((address): Acquaintance =>
          isIP(address)
            ? { addresses: { public: address } }
            : { name: address.split('.')[0] ?? address, addresses: {} },
        ),
    }
  },
  async page(target, browser, signal) {
    const shown = await Promise.all(
      target.nodes.map(async ({ name }) => {
        const pages = new PeerPages(target, name, browser)
        try {
          await shownAt(pages.url, pages.overview(signal))
          return `logged in to ${name}`
        } finally {
          await pages.close()
        }
      }),
    )
    return shown.join('; ')
  },
}
