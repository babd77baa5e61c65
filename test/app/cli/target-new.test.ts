// A person with a cluster, or a script, gets a target file of it: right, without a secret, and never in the place of
// another.
import { generateKeyPairSync } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { fingerprintOf } from '../../../harness/access/ssh/host-key.ts'
import { askAt } from '../../../app/cli/target/ask.ts'
import { Answers } from '../../../app/cli/target/answers.ts'
import { loginOf } from '../../../app/cli/target/login.ts'
import { newTarget } from '../../../app/cli/target/new.ts'
import { serve, wellBehaved } from '../../harness/probes/misbehaving-server.ts'
import { startPair } from '../pair.ts'
import { pathToFileURL } from 'node:url'

let folder
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'haywire-new-'))
  onTestFinished(() => {
    rmSync(folder, { recursive: true })
    vi.unstubAllEnvs()
  })
  vi.stubEnv('LAB_7_PASSWORD', undefined)
  vi.stubEnv('LAB_7_GUI_PASSWORD', undefined)
  // The pages are looked at without one.
  vi.stubEnv('CHROMIUM', '/bin/false')
})

const nothing = { node: [], hostKey: [], set: [] }

/** Answers by what is asked; each answer once. */
function person(answers) {
  const left = [...answers]
  const answer = (question, usual) => {
    const [asked, text] = left.shift() ?? []
    if (!question.startsWith(asked)) throw new Error(`expected to be asked ${asked}, and was: ${question}`)
    return text ?? usual
  }
  return {
    left,
    asker: {
      ask: async (question, usual) => answer(question, usual),
      secret: async question => answer(question),
      confirm: async question => answer(question),
    },
  }
}

function made(file, options, asker, said = []) {
  return newTarget(join(folder, file), { ...nothing, ...options }, asker, line => said.push(line))
}

/** The mock pair has no web UI, so its file fails that test. */
async function drafted(file, options, asker) {
  const said = []
  await expect(made(file, options, asker, said)).rejects.toMatchObject({
    code: 3,
    message: expect.stringMatching(/^NOT READY: \d tests? of .* failed: .*pages\. Fix .* npx haywire target check /),
  })
  return { said, text: readFileSync(join(folder, file), 'utf8') }
}

test('a person is asked what nobody tells, and consoles tell names, roles and addresses', async () => {
  await using pair = await startPair()
  await using web = await serve(wellBehaved)
  const { active, standby } = pair
  const url = `https://127.0.0.1:${web.port}`
  const { left, asker } = person([
    ['System (ssm, zstack, expressway, generic)', 'SSM'],
    ['Cluster name'],
    ['Address of a node', `127.0.0.2:${active.to.port}`],
    ['SSH user'],
    ['Login method for admin'],
    ['Password of admin', 'wrong'],
    [`127.0.0.2 shows the host key ${fingerprintOf(active.to.hostKey)}`, true],
    ['Password of admin', 'right'],
    ['Address of secondary-node', `127.0.0.3:${standby.to.port}`],
    ['127.0.0.3 shows the host key', true],
    ['Address of primary-node on the network heartbeat', '127.0.1.2'],
    ['VIP', '127.0.0.4'],
    ['URL of the web GUI', url],
    ['User of the web GUI'],
    ['Password of the web GUI', 'hush'],
    ['A local account for the licence scenarios'],
    ['Power driver', 'libvirt'],
    ['power.uri', 'test:///default'],
    ['power.domains.primary-node', 'vm-1'],
    ['power.domains.secondary-node', 'vm-2'],
    ['Longest acceptable outage', 'a minute'],
    ['Longest acceptable outage', '1min'],
    ['May Haywire create accounts', false],
  ])
  const { said, text } = await drafted('lab-7.yaml', { root: 'none' }, asker)
  expect(left).toEqual([])
  const node = (name, address, heartbeat, { port, hostKey }) => `  - name: ${name}
    addresses:
      public: ${address}
      heartbeat: ${heartbeat}
    ssh:
      host: ${address}
      port: ${port}
      user: admin
      hostKey: ${hostKey}
      password: env:LAB_7_PASSWORD
`
  expect(text).toBe(`# yaml-language-server: $schema=${pathToFileURL('harness/target.schema.json').href}
# Each key is explained in docs/reference/target-file.md. Set these environment variables: LAB_7_PASSWORD LAB_7_GUI_PASSWORD
name: lab-7
system: ssm
blastRadius: single-node
nodes:
${node('primary-node', '127.0.0.2', '127.0.1.2', active.to)}${node('secondary-node', '127.0.0.3', '127.0.1.3', standby.to)}vip: 127.0.0.4
gui:
  url: ${url}
  username: admin
  password: env:LAB_7_GUI_PASSWORD
power:
  driver: libvirt
  uri: test:///default
  domains:
    primary-node: vm-1
    secondary-node: vm-2
limits:
  outage: 1min
`)
  expect(said.slice(0, 3)).toEqual([
    expect.stringMatching(/^admin@127\.0\.0\.2 .* refuses the login: wrong password$/),
    'primary-node: active',
    'secondary-node: standby',
  ])
  expect(said, said.join('\n')).toContain('works  console of primary-node: active')
  expect(said.at(-1)).toBe(
    [
      `\ndraft    ${folder}/lab-7.yaml`,
      'set      export LAB_7_PASSWORD=…',
      'set      export LAB_7_GUI_PASSWORD=…',
    ].join('\n'),
  )
})

test('a password or a wrong path in the place of a way to log in is not repeated, and the question comes again', async () => {
  writeFileSync(
    join(folder, 'id.pub'),
    'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDxpzKQ6Hn0rZGBl8lyzVkPqS8xBCVQ8nYkrnZH8J9nS me\n',
  )
  const { left, asker } = person([
    ['Address of a node', '127.0.0.1:1'],
    ['SSH user', 'root'],
    ['Login method for root', 'sesame'],
    ['Login method for root', join(folder, 'id.pub')],
    ['Login method for root', 'agent'],
  ])
  const said = []
  const options = { ...nothing, system: 'zstack', name: 'lab-7' }
  await expect(newTarget(join(folder, 'lab-7.yaml'), options, asker, line => said.push(line))).rejects.toThrow(
    '127.0.0.1',
  )
  expect(left).toEqual([])
  expect(said).toEqual([
    'no such file. To use a password, answer "password"; you then type it at a hidden prompt',
    `no login: the private key at file:${folder}/id.pub cannot be used: it is the public key; the private key has the same name without .pub`,
  ])
  await expect(
    made('lab-7.yaml', { ...options, node: ['a=127.0.0.1:1'], user: 'root', login: 'sesame' }, asker),
  ).rejects.toMatchObject({ code: 2, message: expect.not.stringContaining('sesame') })
})

test('who mistypes the passphrase of a key is asked again', async () => {
  const cipher = { type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: 'sesame' } as const
  const { privateKey } = generateKeyPairSync('rsa', {
    modulusLength: 2048,
    privateKeyEncoding: cipher,
    publicKeyEncoding: { type: 'spki', format: 'pem' },
  })
  const key = join(folder, 'key')
  writeFileSync(key, privateKey)
  vi.stubEnv('LAB_7_PASSWORD_PASSPHRASE', undefined)
  const { left, asker } = person([
    [`Passphrase of ${key}`, 'simsim'],
    [`Wrong passphrase. Passphrase of ${key}`, 'sesame'],
  ])
  const answers = new Answers([], asker)
  answers.set('name', 'lab-7')
  expect(await loginOf(key, { user: 'root', key: 'password', answers })).toEqual({
    privateKey: `file:${key}`,
    passphrase: 'env:LAB_7_PASSWORD_PASSPHRASE',
  })
  expect(left).toEqual([])
})

test('a script says it all by flags; what it has not said is named, and host keys are for people to compare', async () => {
  const missing = (...flags) =>
    `prompts are off (--yes, or no terminal), so these are required:\n${flags.map(flag => `  ${flag}`).join('\n')}`
  await expect(made('lab-7.yaml', {})).rejects.toThrow(
    missing('--system ssm|zstack|expressway|generic', '--node NAME=ADDRESS, for each node'),
  )
  await expect(made('lab-7.yaml', { system: 'ssm' })).rejects.toThrow(
    missing(
      '--set vip=…',
      'LAB_7_GUI_PASSWORD=… in the environment',
      '--node NAME=ADDRESS',
      'LAB_7_PASSWORD=… in the environment',
    ),
  )
  await using pair = await startPair()
  const { active, standby } = pair
  vi.stubEnv('LAB_7_PASSWORD', 'right')
  vi.stubEnv('LAB_7_GUI_PASSWORD', 'hush')
  const options = {
    system: 'ssm',
    node: [
      `primary-node=127.0.0.2:${active.to.port},heartbeat=127.0.1.2`,
      `secondary-node=127.0.0.3:${standby.to.port},heartbeat=127.0.1.3`,
    ],
    set: ['vip=127.0.0.4', 'gui.url=https://127.0.0.4:1', 'bounds.outageMs=20000'],
    root: 'none',
  }
  const compare = (name, { hostKey }) =>
    `--host-key "${name}=${hostKey}", after you have verified that ${fingerprintOf(hostKey)} is the node's key`
  await expect(made('lab-7.yaml', options)).rejects.toThrow(
    missing(compare('primary-node', active.to), compare('secondary-node', standby.to)),
  )
  const hostKey = [`primary-node=${active.to.hostKey}`, `secondary-node=${standby.to.hostKey}`]
  const { text } = await drafted('lab-7.yaml', { ...options, hostKey, workload: true })
  expect(text).toMatch(/^limits:\n {2}outage: 20s$/m)
  expect(text).toMatch(/^workload:\n {2}prefix: hw\n {2}perSecond: 5\n {2}cleanUp: remove$/m)

  await expect(made('lab-7.yaml', { ...options, hostKey })).rejects.toThrow(
    /lab-7\.yaml already exists: choose another file, or pass --overwrite$/,
  )
  expect((await drafted('lab-7.yaml', { ...options, hostKey, overwrite: true })).text).not.toMatch(/workload/)
})

test.each([
  [
    'another host key than the given one',
    { hostKey: ['a=ssh-ed25519 AAAA'] },
    /no host key of the expected type ssh-ed25519/,
  ],
  [
    'a console of another product',
    {},
    /admin can log in to a, but gets no zstack console: .*\n.* with --console\n.*`extends: zsha2`/,
  ],
])('%s: nothing is written', async (_, more, message) => {
  await using pair = await startPair()
  vi.stubEnv('LAB_7_PASSWORD', 'right')
  vi.stubEnv('LAB_7_MANAGEMENTVM_PASSWORD', 'hush')
  const { port, hostKey } = pair.active.to
  await expect(
    made('lab-7.yaml', {
      system: 'zstack',
      user: 'admin',
      node: [`a=127.0.0.2:${port}`],
      set: ['managementVm.address=127.0.0.4'],
      hostKey: [`a=${hostKey}`],
      ...more,
    }),
  ).rejects.toThrow(message)
  expect(() => readFileSync(join(folder, 'lab-7.yaml'))).toThrow('ENOENT')
})

test('at a terminal a password is not shown, and Ctrl-C ends the questions', async () => {
  const [input, output] = [new PassThrough(), new PassThrough()]
  let shown = ''
  output.setEncoding('utf8').on('data', text => {
    shown += text
  })
  using asker = askAt(input, output)
  const type = (line, answer) => {
    setImmediate(() => input.write(line))
    return answer
  }
  expect(await type('\r', asker.ask('Who', 'admin'))).toBe('admin')
  expect(await type('sesame\r', asker.secret('Password'))).toBe('sesame')
  expect(await type('no\r', asker.confirm('Really'))).toBe(false)
  expect(shown).toContain('Password (not shown, not stored): \n')
  expect(shown).not.toContain('sesame')
  await expect(type('\u0003', asker.ask('Who'))).rejects.toMatchObject({
    code: 130,
    message: 'cancelled; no file was written',
  })
})

test('a file that somebody has stays as it is until they say otherwise', async () => {
  writeFileSync(join(folder, 'lab-7.yaml'), 'mine')
  const { asker } = person([[`${folder}/lab-7.yaml already exists`, false]])
  await expect(made('lab-7.yaml', { system: 'ssm', name: 'lab-7' }, asker)).rejects.toMatchObject({ code: 2 })
  expect(readFileSync(join(folder, 'lab-7.yaml'), 'utf8')).toBe('mine')
})

test('a host key that a scan did not find is refused before anybody logs in', async () => {
  const options = { system: 'ssm', name: 'lab-7', node: ['primary-node=127.0.0.1:1'], user: 'admin', login: 'agent' }
  await expect(made('lab-7.yaml', { ...options, hostKey: ['primary-node='] })).rejects.toThrow(
    '--host-key primary-node: must be a host key as in known_hosts: ssh-ed25519 AAAA…',
  )
})
