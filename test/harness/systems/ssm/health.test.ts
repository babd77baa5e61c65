// The health check fails on a fact that is wrong, and never passes on one that it cannot read.
import { expect, test } from 'vitest'
import { health } from '../../../../harness/systems/ssm/health.ts'
import { Unreadable } from '../../../../harness/unreadable.ts'
import { untilEnd } from '../../../until-end.ts'
import { certificate, serve } from '../../probes/misbehaving-server.ts'
import { pageIn, statusIn, transcript } from './facts/recorded.ts'

process.env.HAYWIRE_TEST_CA = String(certificate)

const nodes = [
  { name: 'primary-node', says: 'simulator-active', addresses: { heartbeat: '192.168.1.4' } },
  { name: 'secondary-node', says: 'simulator-standby', addresses: { heartbeat: '192.168.1.5' } },
]

const upOrDown = { 'ha-status.online': { extract: String.raw`(\S+): Up` } }

test.for<[string, Record<string, string>, boolean | 'unknown', Record<string, object>?]>([
  ['as documented', {}, true],
  ['other letter case', { Online: 'ONLINE', streaming: 'Streaming', '✔ Normal': 'NORMAL' }, true],
  ['no PCSD section', { 'PCSD Status:': '' }, true],
  ['an entry that finds both servers', { 'PCSD Status': 'Servers', ': Online': ': Up' }, true, upOrDown],
  ['an entry that finds no server', { 'PCSD Status': 'Servers', ': Online': ': Down' }, 'unknown', upOrDown],
  ['an unknown state of a server', { ': Online': ': Up' }, 'unknown'],
  ['an unknown state of the standby', { streaming: 'sending' }, 'unknown'],
  ['an unknown role', { 'replication slave': 'replication replica' }, 'unknown'],
  ['an unknown state on the page', { '✔ Normal': 'Healthy' }, 'unknown'],
  ['an unknown word, and a standby that catches up', { ': Online': ': Up', streaming: 'catchup' }, false],
  ['an unknown word, and a lost heartbeat', { '✔ Normal': 'Healthy', ': Connected': ': Disconnected' }, false],
  ['two masters', { 'slave - Replicating from': 'master - Replicating to' }, false],
  ['a node that is pending', { 'Stack: corosync': 'Node secondary-node: PENDING' }, false],
])('%s', async ([, changes, isHealthy, readings]) => {
  await using vip = await serve((_request, response) => response.writeHead(403).end())
  const reword = (text: string): string =>
    Object.entries(changes).reduce((changed, [usual, other]) => changed.replaceAll(usual, other), text)
  const cluster = {
    nodes,
    vip: '127.0.0.1',
    otherThan: (node: unknown) => nodes.find(other => other !== node),
    target: { nodes, readings, gui: { url: `https://127.0.0.1:${vip.port}`, ca: 'env:HAYWIRE_TEST_CA' } },
  }
  const console = {
    async haStatus({ says }: { says: string }) {
      const text = reword(transcript(says)).replace(/from secondary-node \S+/, 'from primary-node (10.10.10.5)')
      return { status: await statusIn(text, readings), transcript: text }
    },
  }
  const gui = { haPage: () => pageIn('simulator healthy', reword) }
  const found = await health(cluster as never, console as never, gui as never, untilEnd()).then(
    ({ satisfied }) => satisfied,
    (error: unknown) => (error instanceof Unreadable ? 'unknown' : error),
  )
  expect(found).toBe(isHealthy)
})
