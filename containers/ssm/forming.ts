// Decides when the pair has formed: it has quorum, the standby is streaming, and the page loads at the VIP.
import { readFileSync } from 'node:fs'
import { request } from 'node:https'
import { join } from 'node:path'
import type { Forming, Lab } from '../twin.ts'
import { nodeNames } from './variants.ts'

/** The port of the GUI and the REST API. Licensed products connect to 443. */
export const guiPort = 8443

/** How often to inspect the servers while the page does not load yet. */
const pollEveryMs = 3_000

interface GuardView {
  holds?: { vip: boolean; web: boolean; primary: boolean }
  peerMember?: boolean
  standbyStreaming?: boolean
  standbyPromotable?: boolean
}

export function forming(lab: Lab, { kept }: { kept: boolean }): Forming {
  let views: GuardView[] = []
  let polledAt = performance.now()
  let hurried = kept
  return {
    expected: `one active server with a streaming standby and a page at https://${lab.address('VIP')}`,
    limitMs: kept ? 120_000 : 240_000,
    async inspect() {
      const loads = await pageLoads(lab)
      // Inspect rarely, as it costs CPU time that booting servers need. It is still needed to notice a dead container.
      if (loads || performance.now() - polledAt > pollEveryMs) {
        polledAt = performance.now()
        views = await Promise.all(nodeNames.map(node => guardView(lab, node)))
      }
      const active = views.find(view => view.holds?.vip && view.holds.web && view.holds.primary && view.peerMember)
      if (loads && active && !active.standbyStreaming && !hurried) {
        hurried = true
        await copyNow(lab)
      }
      return {
        state:
          loads && active ? (active.standbyStreaming && active.standbyPromotable ? 'formed' : 'serves') : 'forming',
        seen: [
          `(page ${loads ? 'loads' : 'does not load'}):`,
          ...views.map((view, index) => `${nodeNames[index]}: ${JSON.stringify(view)}`),
        ].join('\n'),
      }
    },
  }
}

/**
 * Makes the second server copy the database now. In a fresh pair it waits for the first one, and Pacemaker would retry
 * it only up to 20 s later.
 */
async function copyNow(lab: Lab): Promise<void> {
  await lab.execute('secondary-node', ['crm_resource', '--fail', '--resource', 'db', '--node', 'secondary-node'])
}

async function guardView(lab: Lab, node: string): Promise<GuardView> {
  const { code, output } = await lab.execute(node, ['cat', '/run/ssm/guard.json'])
  if (code !== 0) return {}
  try {
    return JSON.parse(output) as GuardView
  } catch {
    return {}
  }
}

function pageLoads({ address, dir, signal }: Lab): Promise<boolean> {
  const ca = readFileSync(join(dir, 'ca.crt'))
  return new Promise(resolve => {
    const call = request(
      { host: address('VIP'), port: guiPort, path: '/health', agent: false, timeout: 2000, signal, ca },
      response => {
        response.resume()
        resolve(response.statusCode === 200)
      },
    )
    call.on('timeout', () => call.destroy(new Error('timeout')))
    call.on('error', () => resolve(false))
    call.end()
  })
}
