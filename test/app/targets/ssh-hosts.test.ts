import { describe, expect, test } from 'vitest'
import { withAddressesOf } from '../../../app/targets/node-addresses.ts'
import { requireReachable } from '../../../app/targets/reachable.ts'
import { readTargetText } from '../../../app/targets/target-file.ts'
import type { Target } from '../../../harness/target/target.ts'
import { missingPrograms } from '../../../scripts/test-programs.ts'
import { startOpenSshLab } from '../../harness/access/ssh/openssh-lab.ts'
import { untilEnd } from '../../until-end.ts'

const missing = missingPrograms(['ssh'])

function targetOf(...nodes: string[]): Target {
  const list = nodes.map(node => `  - { ${node} }\n`).join('')
  return readTargetText(
    Buffer.from(`name: lab\nsystem: described\nnodes:\n${list}endpoints: { web: http://vip/ }`),
    'f',
  )
}

async function addressesOf(target: Target): Promise<unknown[]> {
  return (await requireReachable(target, { power: false, signal: untilEnd() })).nodes.map(node => node.addresses)
}

describe.skipIf(missing)(`\`ssh: HOST\`${missing ? ` (skipped: ${missing})` : ''}`, () => {
  test('takes user, port and jump host from the SSH configuration', async () => {
    await using lab = await startOpenSshLab()
    const config = `${lab.folder}/config`
    const openSsh = { hostName: 'node.lab.invalid', jumpHost: { host: 'gate', config } }
    const login = { host: 'node', user: 'root', port: 22, config, openSsh }
    const admin = { ...login, user: 'admin' }
    const rootOf = (keys: string): unknown => targetOf(`name: a, ${keys}`).nodes[0]?.root
    expect(rootOf('ssh: node')).toEqual(login)
    expect(rootOf('ssh: admin@node')).toBeUndefined()
    expect(rootOf('ssh: admin@node, root: sudo')).toEqual({ ...admin, sudo: true })
    expect(rootOf('ssh: admin@node, root: { sudoPassword: env:A }')).toEqual({
      ...admin,
      sudo: true,
      sudoPassword: 'env:A',
    })
  })

  test.each([
    ['ssh: -oProxyCommand=id', 'ssh: must be a host name, an address or a Host of your SSH configuration'],
    ['ssh: ssh -p 2222 node', 'ssh: must be a host name, an address or a Host of your SSH configuration'],
    ['ssh: "node:2222"', 'ssh: cannot have a port: write { host: HOST, port: PORT }'],
    ['ssh: -v@node', 'ssh: has no valid user name'],
    ['ssh: { host: node, jump: -v }', 'ssh.jump: must be a jump host as for `ssh -J`'],
    ['ssh: { host: node, config: /nowhere }', "ssh: `ssh -G node` fails: Can't open user config file /nowhere"],
    ['ssh: { host: node, privateKey: env:KEY }', 'ssh.privateKey: must be file:/path'],
    ['ssh: { host: node, hostKey: ssh-rsa AAAA, agent: true }', 'ssh.user: is missing; it must be text'],
    ['ssh: node, addresses: { public: 192.0.2.300 }', 'addresses.public: must be an IP address or a host name'],
  ])('refuses %s', (keys, message) => {
    expect(() => targetOf(`name: a, ${keys}`)).toThrow(`line 4: nodes.0.${message}`)
  })

  const onNode = `SSH_CONNECTION='192.0.2.1 50000 192.0.2.11 22'
    getent() { case $2 in b.lab) echo '127.0.1.1 STREAM'; echo '192.0.2.12 STREAM' ;; esac; }`
  const a = 'name: a, ssh: admin@node'
  const b = (address: string): string => `name: b, ssh: other@node, addresses: { public: ${address} }`

  test('discovers an address that is omitted, and lets the lab resolve a host name', async () => {
    await using _lab = await startOpenSshLab({ rcFile: onNode })
    const target = targetOf(a, b('b.lab'))
    const located = await requireReachable(target, { power: false, signal: untilEnd() })
    const expected = [{ public: '192.0.2.11' }, { public: '192.0.2.12' }]
    expect(located.nodes.map(node => node.addresses)).toEqual(expected)
    expect(withAddressesOf(located, target).nodes.map(node => node.addresses)).toEqual(expected)
  })

  test.each([
    ['192.0.2.11', 'a and b have the same address, 192.0.2.11.'],
    ['c.lab', 'the host name c.lab of b resolves to no address that other nodes can reach.'],
    ['192.0.2.1', 'a is reached through b, so Haywire could not heal it during a fault on that node.'],
  ])('refuses a run if another node is at %s', async (address, message) => {
    await using _lab = await startOpenSshLab({ rcFile: onNode })
    await expect(addressesOf(targetOf(a, b(address)))).rejects.toMatchObject({
      code: 3,
      message: expect.stringContaining(message),
    })
  })
})
