// What is wrong with a target file is told with its line and what is wanted. A line that was copied and not changed aims a
// fault at the wrong machine: it is refused, with both nodes named. What only looks so is taken.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readTargetFile } from '../../../app/targets/target-file.ts'

const login = (host, more = {}) => ({
  host,
  user: 'root',
  hostKey: 'ssh-ed25519 AAAA',
  password: 'env:LAB_PASSWORD',
  ...more,
})
const node = (n, more = {}) => ({
  name: `nfs-${n}`,
  addresses: { management: `192.0.2.${n}` },
  ssh: login(`192.0.2.${n}`),
  root: login(`192.0.2.${n}`),
  ...more,
})
const managementVm = {
  address: '192.0.2.10',
  ui: 'http://192.0.2.10:5000',
  api: 'http://192.0.2.10:8080',
  password: 'env:ADMIN_PASSWORD',
}
const credentials = { username: 'admin', password: 'env:BMC_PASSWORD' }
const bmcs = (...all) => Object.fromEntries(all.map((bmc, index) => [`nfs-${index + 1}`, bmc]))
const ipmi = (...all) => ({ driver: 'ipmi', ...credentials, bmcs: bmcs(...all) })
const redfish = (...all) => ({ driver: 'redfish', ...credentials, bmcs: bmcs(...all) })
const chassis = 'https://192.0.2.20'

test.each([
  [
    'an address',
    { nodes: [node(1), node(2), node(3, { addresses: { management: '192.0.2.3', storage: '192.0.2.1' } })] },
    'nodes.2.addresses.storage: nfs-1 (management) and nfs-3 (storage) have the same address, 192.0.2.1',
  ],
  [
    'the console of another node',
    { nodes: [node(1), node(2, { ssh: login('192.0.2.1', { user: 'admin' }) }), node(3)] },
    'nodes.1.ssh.host: ssh of nfs-1 and ssh of nfs-2 lead to the same machine, 192.0.2.1 port 22',
  ],
  [
    'the root shell of another node',
    { nodes: [node(1), node(2), node(3, { root: login('192.0.2.2') })] },
    'nodes.2.root.host: ssh of nfs-2 and root of nfs-3 lead to the same machine, 192.0.2.2 port 22',
  ],
  [
    'a login by name',
    { nodes: [node(1, { ssh: login('nfs-1.lab') }), node(2, { ssh: login('nfs-1.lab') }), node(3)] },
    'nodes.1.ssh.host: ssh of nfs-1 and ssh of nfs-2 lead to the same machine, nfs-1.lab port 22',
  ],
  [
    'a BMC',
    { power: ipmi({ host: '192.0.2.11' }, { host: '192.0.2.12' }, { host: '192.0.2.12' }) },
    'power.bmcs.nfs-3: nfs-2 and nfs-3 have the same BMC 192.0.2.12, so powering off one would power off the other',
  ],
  [
    'an outlet',
    { power: { driver: 'fence-agent', agent: 'fence_apc', plugs: bmcs('1,2', '3,4', '4,5') } },
    'power.plugs.nfs-3: nfs-2 and nfs-3 have the same machine (plug=4), so powering off one would power off the other',
  ],
  [
    'a system of a chassis',
    {
      power: redfish({ url: chassis, system: '1' }, { url: chassis, system: '2' }, { url: `${chassis}/`, system: '1' }),
    },
    `power.bmcs.nfs-3: nfs-1 and nfs-3 have the same BMC ${chassis}, system 1, so powering off one would power off the other`,
  ],
  [
    'a domain',
    {
      power: {
        driver: 'libvirt',
        uri: 'qemu:///system',
        domains: bmcs('a', 'b', { domain: 'a', uri: 'qemu:///system' }),
      },
    },
    'power.domains.nfs-3: nfs-1 and nfs-3 have the same domain a at qemu:///system, so powering off one would power off the other',
  ],
  [
    'the address of a node for that of the service',
    { managementVm: { ...managementVm, address: '192.0.2.2' } },
    'managementVm.address: 192.0.2.2 is the address of nfs-2; expected the virtual IP that moves between nodes',
  ],
])('%s', (_, part, message) => {
  expect(() => read(part)).toThrow(
    new RegExp(`^\\S+ is not a valid target file:\n  line \\d+: ${RegExp.escape(message)}$`),
  )
})

test.each([
  ['managementVm', { managementVm: undefined }, 'is missing; it must have the keys address, ui, api, password'],
  [
    'managementVm.password',
    { managementVm: { ...managementVm, password: undefined } },
    'is missing; it must refer to a secret as env:NAME or file:/path',
  ],
  ['nodes', { nodes: [1, 2, 3, 4].map(number => node(number)) }, 'management-node HA has three or five nodes'],
  ['businessVms', { businessVms: 'web-1' }, 'must be `all`, or a list of names: [web-1, web-2]'],
  ['bounds.outage', { bounds: { outage: 3 } }, '3 has no unit; add one, as in 40s (units: ms, s, min, h, d)'],
  ['mayLoose', { mayLoose: 'one node' }, 'unknown key; did you mean blastRadius?'],
  ['mayLose', { mayLose: 'one' }, 'must be "single-node" or "full-outage"'],
  [
    'capabilities.root',
    { capabilities: { root: true } },
    'unknown key; valid keys: iptables, kernel, nft, recorder, sql',
  ],
  ['power.bmcs.nfs-1.hots', { power: ipmi({ host: 'a', hots: 'a' }) }, 'unknown key; did you mean host?'],
  ['workload', { workload: 5 }, 'must have the keys prefix, perSecond, cleanUp'],
])('a mistake is told with its line and what is wanted: %s', (place, part, message) => {
  expect(() => read(part)).toThrow(
    new RegExp(`^\\S+ is not a valid target file:\n  (?:line \\d+: )?${RegExp.escape(`${place}: ${message}`)}$`),
  )
})

test.each([
  [
    'port forwards of one host',
    {
      nodes: [1, 2, 3].map(n =>
        node(n, { ssh: login('192.0.2.99', { port: n }), root: login('192.0.2.99', { port: n }) }),
      ),
      power: ipmi(...[1, 2, 3].map(port => ({ host: '192.0.2.99', port }))),
    },
  ],
  [
    'a jump host that goes on by a command',
    {
      nodes: [1, 2, 3].map(n =>
        node(n, { ssh: login('192.0.2.99'), root: undefined, console: { entry: `ssh 192.0.2.${n}` } }),
      ),
    },
  ],
  [
    'one that goes on by user, or by key',
    {
      nodes: [1, 2, 3].map(n =>
        node(n, {
          ssh: login('jump', { user: `root@nfs-${n}` }),
          root: login('jump', { password: undefined, privateKey: `file:/keys/${n}` }),
        }),
      ),
    },
  ],
  [
    'a chassis of several systems',
    { power: redfish({ url: chassis, system: '1' }, { url: chassis, system: '2' }, { url: `${chassis}/redfish/3` }) },
  ],
  [
    'one hypervisor for all, and another with a domain of the same name',
    {
      power: {
        driver: 'libvirt',
        uri: 'qemu:///system',
        domains: bmcs('a', 'b', { domain: 'a', uri: 'qemu+ssh://b/' }),
      },
    },
  ],
  [
    'the BMC of a node that has another name now',
    { power: { ...ipmi({ host: 'a' }, { host: 'b' }, { host: 'c' }, { host: 'c' }) } },
  ],
])('taken: %s', (_, part) => {
  expect(read(part)).toMatchObject({ name: 'lab-8' })
})

function read(part) {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-target-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const path = join(folder, 'lab-8.yaml')
  writeFileSync(
    path,
    JSON.stringify(
      { name: 'lab-8', system: 'zstack', nodes: [node(1), node(2), node(3)], managementVm, ...part },
      null,
      1,
    ),
  )
  return readTargetFile(path)
}
