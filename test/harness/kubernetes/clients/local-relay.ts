// A client pod whose relay is a process on this host, and a web server that stands in for a member.
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer, type RequestListener, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { closeRelay } from '../../../../harness/kubernetes/clients/relay.ts'
import type { GenericTarget } from '../../../../harness/systems/generic/target.ts'
import { fakeKubectl, fakePod, type FakeKubectl } from '../fake-kubectl.ts'

/** Each relay gets a folder of its own, as if it ran in a new pod. `latest()` is the one that started last. */
export function localRelay(): FakeKubectl & { target: GenericTarget; latest: () => { pid: number; folder: string } } {
  const fake = fakeKubectl([fakePod('db-0')])
  fake.on('get pods --selector', { json: { items: [fakePod('client-1')] } })
  fake.on('exec *client-1', {
    script: 'shift 9; mkdir "$here/$$"; echo $$ >"$here/pid"; exec python3 "$@" "$here/$$"',
  })
  onTestFinished(() => closeRelay(fake.access.attachment))
  return {
    ...fake,
    target: { ...fake.target, doors: {}, onNodes: {}, onThisHost: {}, promises: [] } as unknown as GenericTarget,
    latest() {
      const pid = Number(readFileSync(join(fake.folder, 'pid'), 'utf8'))
      return { pid, folder: join(fake.folder, String(pid)) }
    },
  }
}

/** By default at the address of db-0. Resolves with the port. */
export async function serve(answer: RequestListener | Server, address = '127.0.0.10', port = 0): Promise<number> {
  const server = typeof answer === 'function' ? createServer(answer) : answer
  await once(server.listen(port, address), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  return (server.address() as AddressInfo).port
}
