// How one sees that a pair has formed: it is quorate, the standby streams, and the page loads at the VIP.
import { readFileSync } from 'node:fs'
import { request } from 'node:https'
import { join } from 'node:path'
import type { Forming, Lab } from '../twin.ts'
import { nodeNames } from './variants.ts'

/** Pages and REST; products talk to 443. */
export const guiPort = 8443

/** Between two looks into a server that serves no page yet, in ms. */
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
      // A look into a container costs more than a page, and while servers boot there is no processor time to spare; but
      // one that has ended says so at once.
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
        seen: `(page ${loads ? 'loads' : 'does not load'}):\n${views.map((view, index) => `${nodeNames[index]}: ${JSON.stringify(view)}`).join('\n')}`,
      }
    },
  }
}

/**
 * The second server of a fresh pair waits for a first one to copy from; the cluster would look after it up to 20 s
 * later.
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
