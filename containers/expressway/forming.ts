// Decides when the peers have formed a cluster: each has an active database and no alarm, except the one that every
// cluster raises if it permits invalid certificates.
import { readFileSync } from 'node:fs'
import { request } from 'node:https'
import { join } from 'node:path'
import type { Forming, Lab } from '../twin.ts'
import { fullName, isScattered, peersOf } from './peers.ts'

/** Peers join one at a time. Six took more than a minute on two CPUs. */
const forEachPeerMs = 25_000

export function forming(lab: Lab): Forming {
  const scattered = isScattered(lab)
  return {
    expected: scattered ? 'the status of every machine' : 'an active database and no alarm on every peer',
    limitMs: Math.max(60_000, forEachPeerMs * peersOf(lab).length),
    async inspect() {
      const said = await Promise.all(peersOf(lab).map(async peer => [peer, await statusOf(lab, peer)] as const))
      const serve = said.every(([, status]) => status.includes('</Status>'))
      const healthy = said.every(
        ([, status]) => /<Database .*\s*<Status .*>Active</.test(status) && !/<ID item="1">(?!40049<)/.test(status),
      )
      return {
        state: healthy || (scattered && serve) ? 'formed' : serve ? 'serves' : 'forming',
        seen: said.map(([peer, status]) => `${peer}: ${status}`).join('\n'),
      }
    },
  }
}

/** The peer's status XML, or the error if it did not answer. */
function statusOf(lab: Lab, peer: string): Promise<string> {
  return new Promise(resolve => {
    const call = request(
      {
        host: lab.address(peer),
        servername: fullName(peer),
        path: '/status.xml',
        auth: `admin:${lab.password}`,
        ca: readFileSync(join(lab.dir, 'ca.crt')),
        agent: false,
        timeout: 2000,
        signal: lab.signal,
      },
      response => {
        let text = ''
        response.setEncoding('utf8').on('data', (part: string) => {
          text += part
        })
        response.once('end', () => resolve(text))
      },
    )
    call.on('timeout', () => call.destroy(new Error('timeout')))
    call.on('error', error => resolve(error.message))
    call.end()
  })
}
