import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { parse } from 'yaml'
import { newTarget } from '../../../app/cli/target/new.ts'
import { readInventory } from '../../../app/targets/inventory.ts'
import { missingPrograms } from '../../../scripts/test-programs.ts'
import { startOpenSshLab } from '../../harness/access/ssh/openssh-lab.ts'
import { portOf } from '../../harness/probes/listening.ts'

/** A file as `ansible-inventory --list` prints it. */
function inventoryOf(hostvars: Record<string, object>): string {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-inventory-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const groups = { all: { children: ['ungrouped', 'db', 'web'] }, db: { hosts: Object.keys(hostvars) } }
  const listing = { _meta: { hostvars }, ...groups, web: { hosts: ['web-1'] } }
  writeFileSync(join(folder, 'hosts.json'), JSON.stringify(listing))
  return join(folder, 'hosts.json')
}

function newFrom(inventory: string): Promise<void> {
  const options = { inventory, group: 'db', root: 'none', node: [], hostKey: [], set: ['endpoints.web=http://NODE/'] }
  return newTarget(`${inventory}.yaml`, options, undefined, () => undefined)
}

test('connection variables become the keys of a login, and no password is copied', async () => {
  const inventory = inventoryOf({
    'db-1': {
      ansible_host: '192.0.2.11',
      ansible_port: 2222,
      ansible_user: 'admin',
      ansible_ssh_private_key_file: '/keys/id',
      ansible_become_password: 'secret',
      ansible_ssh_common_args: '-o ProxyCommand="ssh -W %h:%p -q me@gate" -o StrictHostKeyChecking=no',
    },
    'db-2': { ansible_ssh_pass: { __ansible_vault: '…' }, ansible_ssh_extra_args: '-J gate:2222 -F /lab/config' },
  })
  expect(await readInventory(inventory)).toEqual([
    {
      name: 'db-1',
      ssh: { host: '192.0.2.11', user: 'admin', port: 2222, privateKey: 'file:/keys/id', jump: 'me@gate' },
      passwords: { login: false, sudo: true },
      ignored: '-o StrictHostKeyChecking=no',
    },
    {
      name: 'db-2',
      ssh: { host: 'db-2', jump: 'gate:2222', config: '/lab/config' },
      passwords: { login: true, sudo: false },
      ignored: '',
    },
    { name: 'web-1', ssh: { host: 'web-1' }, passwords: { login: false, sudo: false }, ignored: '' },
  ])
  await expect(readInventory(inventory, 'cache')).rejects.toThrow('groups with hosts: all, db, web')
})

test("a host's own variables are filled in", async () => {
  const variables = { ansible_user: '{{ admin }}', admin: 'ops', ansible_host: '{{inventory_hostname}}.example.com' }
  expect(await readInventory(inventoryOf({ 'db-1': variables }), 'db')).toMatchObject([
    { ssh: { host: 'db-1.example.com', user: 'ops' } },
  ])
})

test.each([
  [{ ansible_host: '{{ ansible_host }}' }, 'ansible_host of db-1 is a template'],
  [{ ansible_host: '-oProxyCommand=id' }, '"db-1": ssh: must be a host name'],
  [{ ansible_ssh_common_args: '-o ProxyJump=-v' }, '"db-1": ssh.jump: must be a jump host'],
  [{ ansible_ssh_common_args: "-o 'ProxyCommand nc %h %p'" }, 'names no plain jump host'],
  [{ ansible_host: '{{ address }}' }, 'ansible_host of db-1 is a template'],
  [{ ansible_connection: 'local' }, 'db-1 is reached by "local", not by SSH'],
])('%j is refused', async (variables, message) => {
  await expect(newFrom(inventoryOf({ 'db-1': variables }))).rejects.toMatchObject({
    code: 2,
    message: expect.stringContaining(message),
  })
})

const missing = missingPrograms(['ssh'])

test.skipIf(missing)(`the file has the discovered addresses${missing ? ` (skipped: ${missing})` : ''}`, async () => {
  await using lab = await startOpenSshLab({ rcFile: "SSH_CONNECTION='192.0.2.1 50000 192.0.2.11 22'" })
  lab.behind.set('192.0.2.11:80', await portOf(createServer((_, response) => response.end())))
  const inventory = inventoryOf({ 'db-1': { ansible_host: 'node', ansible_user: 'admin' } })
  await newFrom(inventory)
  expect(parse(readFileSync(`${inventory}.yaml`, 'utf8')).nodes).toEqual([
    { name: 'db-1', ssh: { host: 'node', user: 'admin' }, addresses: { public: '192.0.2.11' } },
  ])
})

test("a plugin's texts are read", async () => {
  const [host] = await readInventory(inventoryOf({ 'db-1': { ansible_host: { __ansible_unsafe: '192.0.2.11' } } }))
  expect(host?.ssh).toEqual({ host: '192.0.2.11' })
})
