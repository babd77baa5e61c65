// The built-in SSH client logs in to a real sshd that offers no elliptic curves, as on some hardened nodes.
import { expect, onTestFinished, test } from 'vitest'
import { accessTo } from '../../harness/systems/index.ts'
import { output } from '../harness/faults/sandbox.ts'
import { nodes, target } from './cluster.ts'

const [node = ''] = nodes
const port = 2222
// sshd returns before it listens, and writes its PID file afterwards.
const startSshd = `/usr/sbin/sshd -p ${port} -o PidFile=/run/groups.pid \\
  -o KexAlgorithms=diffie-hellman-group-exchange-sha256,diffie-hellman-group16-sha512 &&
until [ -s /run/groups.pid ]; do sleep 0.05; done`

export function keyExchangeContract(): void {
  test('the built-in client logs in with a fixed Diffie-Hellman group', async () => {
    expect(target.nodes[0].root.openSsh).toBeUndefined()
    const access = accessTo(target)
    onTestFinished(() => access.close())
    await output(access.root(node), startSshd)
    onTestFinished(async () => void (await output(access.root(node), 'kill $(cat /run/groups.pid)')))
    const other = accessTo({ ...target, nodes: target.nodes.map(one => ({ ...one, root: { ...one.root, port } })) })
    onTestFinished(() => other.close())
    expect(await output(other.root(node), 'echo ${SSH_CONNECTION##* }')).toBe(String(port))
  })
}
