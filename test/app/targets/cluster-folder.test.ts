// A cluster's folder is a twin like any other: those that come with Haywire are whole, and a wrong one is told what is wrong.
import { globSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { checkDefects, checkNames, readDefect } from '../../../app/catalogue/defect.ts'
import { clusterIn } from '../../../app/targets/cluster-folder.ts'
import { exampleClusters } from '../../../app/targets/example-clusters.ts'
import { knownTwin } from '../../../app/targets/twins.ts'
import { readdressed } from '../../../containers/generic/networks.ts'
import { defectFiles } from '../../../containers/twin-defects.ts'
import { variantOf, unbuilt } from '../../../containers/twin-lab.ts'
import { firstVariant } from '../../../containers/twin.ts'
import { clusterKindOf } from '../../../reports/cluster-kind.ts'

/** A folder with these files. */
function folder(files: Record<string, string>): string {
  const made = mkdtempSync(join(tmpdir(), 'haywire-cluster-'))
  onTestFinished(() => rmSync(made, { recursive: true }))
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(join(made, name, '..'), { recursive: true })
    writeFileSync(join(made, name), content)
  }
  return made
}

const target = (second = '192.0.2.12') => `
name: pair
system: described
nodes:
  - { name: a, addresses: { public: 192.0.2.11 } }
  - { name: b, addresses: { public: ${second} } }
doors: { web: http://192.0.2.10/ }
`

test.each(exampleClusters)('%s is described, and its planted defects are for it', async name => {
  const described = knownTwin(name).described()
  expect(described).toMatchObject({ name, system: 'described', twin: !knownTwin(name).inVms })
  const planted = globSync(`clusters/${name}/defects/*`).map(readDefect)
  checkDefects(planted, described)
  await checkNames(planted)
})

test('a folder of your own is found by its path, and has its files for all nodes, and for each', () => {
  const path = folder({
    'target.yaml': target(),
    Dockerfile: 'ARG BASE\nFROM ${BASE}\n',
    'all/etc/both': 'a is 192.0.2.11',
    'a/etc/one': 'mine',
  })
  const twin = clusterIn(path)
  if (!twin) throw new Error('it is not found')
  const lab = unbuilt(twin, firstVariant(twin))
  const given = (node: string) =>
    twin
      .node(lab, node)
      .files.map(file => file.path)
      .filter(file => file.includes('/etc/') && file.includes('haywire'))
  expect([given('a'), given('b')]).toEqual([
    ['/usr/lib/haywire/files/etc/both', '/usr/lib/haywire/files/etc/one'],
    ['/usr/lib/haywire/files/etc/both'],
  ])
  expect(variantOf(twin, 'usual').networks).toEqual({ public: { hosts: { a: 11, b: 12, clients: 254 } } })
})

test("an endpoint that is a command runs on the clients' machine", () => {
  const yaml = target().replace(/^doors:.*$/m, 'endpoints: { sql: { command: pg_isready } }')
  const path = folder({ 'target.yaml': yaml, Dockerfile: '' })
  const twin = knownTwin(path)
  const cluster = clusterIn(path)
  expect(cluster?.around(unbuilt(cluster, firstVariant(cluster)))).toMatchObject([{ name: 'clients' }])
  const command = expect.stringMatching(/\bssh .* root@\S+-clients .*pg_isready/)
  expect(twin.described()).toMatchObject({ doors: { sql: { command } } })
})

test("a variable's secret may be a file of the folder", () => {
  const yaml = `${target()}clientCommands: { env: { A: 'file:own', B: 'file:other' } }`
  const path = folder({ 'target.yaml': yaml, Dockerfile: '', own: 'secret' })
  const env = { A: { secret: `file:${path}/own` }, B: { secret: 'file:other' } }
  expect(knownTwin(path).described()).toMatchObject({ onThisHost: { env } })
})

test('addresses become those of the lab, and nothing that only looks like them', () => {
  const nodes = [
    { name: 'a', addresses: { public: '192.0.2.11', inner: '10.77.1.11' } },
    { name: 'b', addresses: { public: '192.0.2.12', inner: '10.77.1.12' } },
  ]
  const address = (_: string, network = 'public') => (network === 'public' ? '10.77.1.11' : '10.77.2.11')
  const text = 'vip 192.0.2.10/24, peer 10.77.1.12:80; not 1192.0.2.10, 192.0.20.1 or 1.192.0.2.1'
  const lab = { address } as Parameters<typeof readdressed>[2]
  expect(readdressed(text, { nodes }, lab)).toBe(
    'vip 10.77.1.10/24, peer 10.77.2.12:80; not 1192.0.2.10, 192.0.20.1 or 1.192.0.2.1',
  )
})

test("a planted defect gets the lab's addresses, and keeps every other byte", () => {
  const twin = clusterIn(folder({ 'target.yaml': target(), Dockerfile: '' }))
  if (!twin) throw new Error('it is not found')
  const lab = { ...unbuilt(twin, 'usual'), address: () => '10.77.3.11' }
  const dir = folder({ 'apply.sh': 'ping 192.0.2.12 127.0.0.1 # größer\n' })
  const files = defectFiles(twin, lab, { name: 'pings', dir, nodes: 'all', when: 'formed' }, 0)
  expect(files.map(({ content }) => Buffer.from(content).toString())).toEqual(['ping 10.77.3.12 127.0.0.1 # größer\n'])
})

test('what is wrong with a folder is said', () => {
  const wrong = (files: Record<string, string>) => {
    const path = folder(files)
    return () => clusterIn(path)
  }
  expect(wrong({})()).toBeUndefined()
  expect(wrong({ 'target.yaml': target() })).toThrow('has no Dockerfile')
  expect(wrong({ 'target.yaml': target('192.0.3.12'), Dockerfile: '' })).toThrow(
    '192.0.3.12 of b is not in the same IPv4 /24 as the other addresses on the network "public"',
  )
  expect(wrong({ 'target.yaml': target(), Dockerfile: '', 'B_/etc/licence': '' })).toThrow(
    'B_ matches no node; rename it to b',
  )
  expect(wrong({ 'target.yaml': target().replace(/^doors.*/m, ''), Dockerfile: '' })).toThrow('endpoints: is missing')
})

const withDevices = (devices: string) =>
  clusterIn(folder({ 'target.yaml': `${target()}fenceDevices: ${devices}`, Dockerfile: '' }))

test('fenceDevices gives each node a BMC that switches only that node, and the nodes get its password', () => {
  const twin = withDevices('{ a: 192.0.2.21, b: 192.0.2.22 }')
  if (!twin) throw new Error('it is not found')
  const lab = { ...unbuilt(twin, 'usual'), name: 'lab', dir: folder({ 'bmc-password': 'secret\n' }) }
  const settings = twin.around?.(lab).map(({ files }) => files.find(({ path }) => path === '/etc/bmc/bmc.json'))
  expect(settings).toMatchObject(
    ['a', 'b'].map(node => ({
      content: JSON.stringify({ node, container: `lab-${node}`, username: 'admin', password: 'secret' }),
    })),
  )
  expect(variantOf(twin, 'usual').networks).toMatchObject({ public: { hosts: { 'a-bmc': 21, 'b-bmc': 22 } } })
  expect(twin.node(lab, 'a').files).toContainEqual({ path: '/etc/bmc-password', from: 'bmc-password', mode: 0o600 })
})

test.each([
  ['true', 'must give an IPv4 address for each node, such as { a: 192.0.2.21 }'],
  ['{ c: 192.0.2.21 }', 'names "c", but the nodes are a, b'],
  ['{ a: 192.0.3.21 }', "gives a 192.0.3.21, which is not in the /24 of any node's address"],
  ['{ a: 192.0.2.12 }', 'gives a 192.0.2.12, which is taken; choose a free address from .2 to .253'],
  ['{ a: 192.0.2.1 }', 'gives a 192.0.2.1, which is taken'],
  ['{ a: 192.0.2.254 }', 'gives a 192.0.2.254, which is taken'],
  ['{ a: 192.0.2.21, b: 192.0.2.21 }', 'gives b 192.0.2.21, which is taken'],
])('fenceDevices: %s is refused', (devices, why) => {
  expect(() => withDevices(devices)).toThrow(`\`fenceDevices\` ${why}`)
})

const appliance = `
name: appliance
system: generic
twinOf: ssm
nodes:
  - { name: primary-node, addresses: { public: 192.0.2.11 } }
  - { name: secondary-node, addresses: { public: 192.0.2.9 } }
endpoints: { gui: { url: 'https://192.0.2.14:8443/', ca: 'file:ca.crt' } }
`

test("a product's twin runs as a generic cluster without a root login, and is still reported as a twin", () => {
  const twin = clusterIn(folder({ 'target.yaml': appliance }))
  expect(Object.keys(twin.demonstrations)).toEqual(['B'])
  expect(twin.label).toBe('appliance')
  expect(twin.alwaysWanted).toContain('as-appliance')
  const up = twin.target({ ...unbuilt(twin, 'B'), dir: '/lab', address: () => '10.9.8.7' })
  expect(up.nodes.map(({ addresses, ssh, root }) => [addresses.public, ssh.user, root])).toEqual([
    ['10.9.8.11', 'admin', undefined],
    ['10.9.8.9', 'admin', undefined],
  ])
  expect(up).toMatchObject({
    system: 'described',
    doors: { gui: { url: 'https://10.9.8.14:8443/', ca: 'file:/lab/ca.crt' } },
  })
  expect(clusterKindOf(up)).toBe('twin')
  checkDefects([readDefect('containers/ssm/defects/automatic-failback')], up)
})

test.for([
  [{ 'target.yaml': appliance.replace('.2.9', '.2.8') }, 'public: gateway .1, primary-node .5, secondary-node .10'],
  [
    { 'target.yaml': appliance.replace('ssm', 'zstack').replaceAll('public', 'management') },
    'management, which you must call public: ',
  ],
  [{ 'target.yaml': appliance.replace('ssm', 'sms') }, '`twinOf` must be one of: ssm, zstack, expressway'],
  [{ 'target.yaml': appliance, Dockerfile: '' }, '`twinOf` cannot be used with a Dockerfile'],
])('a mistake with twinOf is refused: %$', ([files, message]) => {
  expect(() => clusterIn(folder(files))).toThrow(message)
})
