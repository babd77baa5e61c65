// Whoever has a target file learns what of it works, what can be run, and what each missing thing would add.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { targetCommand } from '../../../app/cli/target.ts'
import { catalogue } from '../../../app/catalogue/catalogue.ts'
import { lackingOnNode, withPrograms, inspectAsRoot } from '../../../app/targets/inspect-as-root.ts'
import { additionsTo, reachOf } from '../../../app/catalogue/would-add.ts'
import { systems } from '../../../harness/systems/index.ts'
import { memoryTarget } from '../../memory-cluster.ts'
import { startPair } from '../pair.ts'

beforeEach(() => {
  vi.stubEnv('HAYWIRE_TEST_PASSWORD', 'right')
  vi.stubEnv('CHROMIUM', '/bin/false')
})
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

test('what works and what does not, by machines and by people', async () => {
  await using pair = await startPair()
  const folder = mkdtempSync(join(tmpdir(), 'haywire-check-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'lab-7.yaml')
  const node = (name, to, more = {}) => ({
    name,
    addresses: { public: to.host },
    ssh: { ...to, user: 'admin', ...more },
  })
  writeFileSync(
    file,
    JSON.stringify({
      name: 'lab-7',
      system: 'ssm',
      nodes: [
        { ...node('primary-node', pair.active.to), root: { ...pair.active.to, port: 1 } },
        node('secondary-node', pair.standby.to, { port: 1 }),
      ],
      vip: '127.0.0.4',
      gui: { url: 'https://127.0.0.4:1', username: 'admin', password: 'env:HAYWIRE_TEST_PASSWORD' },
      power: { driver: 'commands', status: 'echo running', on: 'true', off: 'true' },
    }),
  )
  const printed = { stdout: '', stderr: '' }
  for (const stream of ['stdout', 'stderr'])
    vi.spyOn(process[stream], 'write').mockImplementation(text => {
      printed[stream] += text
      return true
    })
  await expect(targetCommand().parseAsync(['check', file, '--json'], { from: 'user' })).rejects.toMatchObject({
    code: 3,
    message: `NOT READY: 3 tests of ${file} failed: root of primary-node, console of secondary-node, pages`,
  })
  const { target, works, findings, runs, skipped, wouldAdd } = JSON.parse(printed.stdout)
  expect({ target, works }).toEqual({ target: 'lab-7', works: false })
  const told = findings.map(({ what, node, works, told }) => [what, node, works, told.replace(/:\d+/g, '')])
  expect(told.filter(([what]) => what !== 'pages').toSorted()).toEqual([
    ['console', 'primary-node', true, 'active'],
    [
      'console',
      'secondary-node',
      false,
      'admin@secondary-node cannot be reached at 127.0.0.3: connect ECONNREFUSED 127.0.0.3. Check the address, that the node is on, and that no firewall blocks this machine.',
    ],
    ['power', 'primary-node', true, 'is on'],
    ['power', 'secondary-node', true, 'is on'],
    [
      'root',
      'primary-node',
      false,
      'root@primary-node cannot be reached at 127.0.0.2: connect ECONNREFUSED 127.0.0.2. Check the address, that the node is on, and that no firewall blocks this machine.\nWithout `root` in the target file, Haywire skips the scenarios that need it',
    ],
  ])
  // A run is refused by every login that fails.
  expect(runs).toEqual([])
  expect(skipped).toContainEqual({
    id: 'ssm/power-loss-of-the-active',
    displayId: 'ssm/power-loss-of-the-active',
    why: 'fix this first: root of primary-node, console of secondary-node, pages',
  })
  expect(skipped.map(({ id }) => id)).toContain('ssm/isolation-of-the-active')
  expect(printed.stderr).toMatch(
    /^none of \d+ scenarios can run until this is fixed: root of primary-node, console of secondary-node, pages\nthen \d+ can: .*ssm\/power-loss-of-the-active/m,
  )
  expect(wouldAdd[0].things).toEqual(['a root shell (`root` on each node)'])
  expect(printed.stderr).toContain(`then ${wouldAdd[1].things[0]} would add `)
})

const all = await catalogue()
const { power: _, ...powerless } = memoryTarget
const bare = { ...powerless, nodes: memoryTarget.nodes.map(({ root: _, ...node }) => node) }
const scenario = (id, needs, checks = ['views-agree']) => ({ id, needs, promises: checks, body: async () => undefined })
const scenarios = [
  scenario('plain', []),
  scenario('by power', ['power'], ['views-agree', 'logs-tell-no-bad-news']),
  scenario('by root', ['root-shell']),
  scenario('again by root', ['root-shell', 'recorder']),
  scenario('by three', ['workload', 'client', 'sql']),
  scenario('on a twin', ['reinstall']),
]

test('each missing thing is worth the scenarios and promises that it brings, the most useful first', async () => {
  expect(await reachOf(bare, scenarios)).toMatchObject({ runs: ['plain'], promises: ['views-agree'] })
  expect(
    await additionsTo({ ...bare, capabilities: { ...bare.capabilities, recorder: false, sql: false } }, scenarios),
  ).toEqual([
    { things: ['a root shell (`root` on each node)'], scenarios: ['by root', 'again by root'], promises: [] },
    { things: ['power control (`power`)'], scenarios: ['by power'], promises: ['logs-tell-no-bad-news'] },
    {
      things: [
        'permission to write test data (`workload`)',
        'permission to query the databases (`capabilities.sql`)',
        "a machine on the clients' network (`client`)",
      ],
      scenarios: ['by three'],
      promises: [],
    },
  ])
})

test('a scenario that already runs gets no dry run for each thing that is missing', async () => {
  const body = vi.fn(async () => undefined)
  expect(await additionsTo(bare, [{ ...scenario('plain', []), body }])).toEqual([])
  expect(body).toHaveBeenCalledTimes(1)
})

const zstack = { system: 'zstack', managementVm: { address: '192.0.2.10', username: 'admin' } }
const machine = name => ({ ...bare.nodes[0], name, addresses: { public: name, management: name } })
const clusters = [
  { system: 'ssm' },
  { ...zstack, nodes: ['a', 'b', 'c'].map(machine) },
  { system: 'expressway', nodes: [machine('a')], web: {} },
]

test.each(
  clusters.flatMap(own => ['one node', undefined].map(mayLose => [`${own.system}, ${mayLose ?? 'all'}`, own, mayLose])),
)('all that an owner can give is told: %s', async (_, own, mayLose) => {
  const { clocks: _clocks, databaseDisk: _disk, surroundings: _around, ...rest } = bare
  const capabilities = { nft: false, iptables: false, recorder: false, sql: false }
  const target = { ...rest, twin: false, capabilities, ...own, mayLose }
  const ofSystem = all.filter(({ system, onlyWith }) => system === own.system && !onlyWith)
  const { runs } = await reachOf(target, ofSystem)
  const told = new Set([...runs, ...(await additionsTo(target, ofSystem)).flatMap(({ scenarios }) => scenarios)])
  const onlyOnTwins = [
    'reinstall',
    'refusing-pages',
    'order-told',
    'spare-logs',
    'surroundings',
    'network-cards',
    'full-load',
  ]
  expect(ofSystem.filter(({ id }) => !told.has(id)).map(({ id }) => id)).toEqual(
    ofSystem.filter(({ needs }) => needs.some(need => onlyOnTwins.includes(need))).map(({ id }) => id),
  )
})

test('a cluster that can do the most is told what it still lacks, by the keys of its file', async () => {
  const target = {
    ...memoryTarget,
    ...zstack,
    twin: false,
    nodes: ['a', 'b', 'c'].map(name => ({
      ...memoryTarget.nodes[0],
      ...machine(name),
      root: memoryTarget.nodes[0]?.root,
    })),
    workload: { prefix: 'hw', perSecond: 5, cleanUp: 'remove' },
  }
  const added = await additionsTo(
    target,
    all.filter(({ system }) => system === 'zstack'),
  )
  expect(added.flatMap(({ things }) => things).toSorted()).toMatchInlineSnapshot(`
    [
      "SSH key login for root on each node (\`privateKey\` or \`agent\`, in \`ssh\` and \`root\`)",
      "SSH key login for root on the management VM (\`privateKey\` or \`agent\`, in \`managementVm.ssh\`)",
      "a way to freeze nodes (a \`freezer\` in \`power\`)",
      "an address called \`data\` on each node (\`addresses\`)",
      "an address called \`storage\` on each node (\`addresses\`)",
      "business VMs that may be stopped (\`businessVms\`)",
      "commands that upgrade a node and print its version (\`upgrade\`)",
      "five nodes (\`nodes\`)",
      "nodes in several subnets, with a VM address for each (\`managementVm.addressPerNode\`)",
      "the HA suite's installer on each node (\`suite\`)",
    ]
  `)
})

test('nothing is recommended that the nodes have not', async () => {
  const capabilities = { nft: false, iptables: false, recorder: true, sql: false }
  const target = { ...memoryTarget, capabilities }
  const cuts = [scenario('by any firewall', ['firewall']), scenario('by nft alone', ['nft'])]
  const things = async (programs?: string[]) =>
    (await additionsTo(target, cuts, programs)).map(({ things }) => things[0])
  const withNft = 'permission to partition the network with nft (`capabilities.nft`)'
  expect(await things(['python', 'nft', 'iptables'])).toEqual([withNft])
  expect(await things(['python', 'iptables'])).toEqual([
    'permission to partition the network with iptables (`capabilities.iptables`)',
  ])
})

test('what nodes have not is not counted on by a run', () => {
  const { python, capabilities } = withPrograms(memoryTarget, ['iptables'])
  expect([python, capabilities.nft]).toEqual([false, false])
  expect(withPrograms(memoryTarget, undefined)).toBe(memoryTarget)
})

test('`power` that leaves a node out is worth what it would be with all of them', async () => {
  const [addition] = await additionsTo({ ...bare, unswitched: ['a'] }, [scenario('by power', ['power'])])
  expect(addition).toMatchObject({ things: ['an entry for each node in `power`'], scenarios: ['by power'] })
})

const refusing = {
  farewells: new Set(),
  noteLogout: async () => undefined,
  launched: async () => ({
    newContext: async () => ({
      addInitScript: async () => undefined,
      on: () => undefined,
      addCookies: async () => undefined,
      cookies: async () => [],
      close: async () => undefined,
      browser: () => ({ isConnected: () => true }),
      newCDPSession: async () => ({ send: async () => undefined }),
      newPage: async () => ({
        isClosed: () => false,
        setExtraHTTPHeaders: async () => undefined,
        addInitScript: async () => undefined,
        on: () => undefined,
        goto: () => Promise.reject(new Error('page.goto: net::ERR_CONNECTION_REFUSED')),
      }),
    }),
  }),
}

test.each([
  ['ssm', { gui: { url: 'https://10.10.10.12:8443' } }, 'https://10.10.10.12:8443: refused'],
  ['zstack', { managementVm: { ui: 'http://10.10.10.12:5000' } }, 'http://10.10.10.12:5000: refused'],
  ['expressway', { web: { port: 443 } }, 'https://10.10.10.5:443/: refused'],
])('pages that do not come are told with their address: %s', async (system, own, told) => {
  const target = { ...bare, system, ...own }
  await expect(systems[system].setup.page(target, refusing, new AbortController().signal)).rejects.toThrow(told)
})

test('a shell is looked at for what Haywire makes use of', async () => {
  const observe = stdout => inspectAsRoot({ run: async () => ({ code: 0, stdout, stderr: '', tookMs: 1 }) })
  const found = await observe('0\npython\niptables\n')
  expect(found).toEqual(['python', 'iptables'])
  const capabilities = { nft: true, iptables: true, recorder: true, sql: false }
  expect(lackingOnNode({ capabilities }, found)).toBe('root works, but there is no usable nft (capabilities.nft)')
  expect(lackingOnNode({ capabilities: { ...capabilities, nft: false } }, found)).toBeUndefined()
  await expect(observe('1000\n')).rejects.toThrow('the shell runs as user 1000, not as root')
  await expect(observe('Welcome to the console\n')).rejects.toThrow('the login does not give a shell')
})
