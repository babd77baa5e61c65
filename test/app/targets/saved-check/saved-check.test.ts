// `target check --save` and `--from` on two appliances, each with a console and a web API.
import { existsSync, readFileSync, truncateSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { checkCommand } from '../../../../app/cli/target/check.ts'
import { sizeLimitBytes } from '../../../../app/targets/saved-check/format.ts'
import { startSshServer } from '../../../harness/access/ssh/ssh-server.ts'
import { portOf } from '../../../harness/probes/listening.ts'
import { temporaryFolder } from '../../../reports/literal.ts'
import { ran } from '../../../reports/verdict/commands.ts'

vi.setConfig({ testTimeout: 120_000 })

const check = (...words: string[]): ReturnType<typeof ran> => ran(checkCommand(), ...words)
const sorted = (stdout: string): string[] => stdout.split('\n').toSorted()
const resultsIn = (stdout: string, word: string): string[] => sorted(stdout).filter(line => line.startsWith(word))

const role = { command: 'show ha', field: 'Role', equals: 'active' }
const peer = (url: string, path: string): object => ({ url, json: path, equals: 'online' })

async function startLab() {
  const folder = temporaryFolder()
  const password = join(folder, 'password')
  writeFileSync(password, 'planted-4711-login')
  let requests = 0
  const site = createServer((request, response) => {
    requests += 1
    response.setHeader('set-cookie', 'id=planted-4711-cookie; HttpOnly')
    response.setHeader('x-debug', `planted-4711-cookie ${request.headers.authorization}`)
    return response.end(
      JSON.stringify({
        peer: 'online',
        link: 'down',
        pin2: 'unjudged',
        serial: 90817263,
        api_token: 'planted-4711-token',
      }),
    )
  })
  const url = `http://127.0.0.1:${await portOf(site)}/`
  const servers = await Promise.all(
    ['active', 'standby'].map(async (own, index) => {
      const shown = `Role: ${own}\r\nMode: ${own}\r\nPre-shared key: planted-4711-psk\r\nKennwort: unjudged\r\n`
      const console = { greeting: 'gw> ', answer: (line: string) => `${line === 'show ha' ? shown : ''}gw> ` }
      const server = await startSshServer({ host: `127.0.0.${index + 2}`, password: 'planted-4711-login', console })
      onTestFinished(async () => server[Symbol.asyncDispose]())
      return server
    }),
  )
  const target = {
    name: 'lab',
    system: 'generic',
    nodes: servers.map(({ to }, index) => ({
      name: `gw-${index + 1}`,
      ssh: { ...to, password: `file:${password}` },
      console: { prompt: 'gw>' },
    })),
    endpoints: { web: { url, expect: 'online' } },
    onNodes: { isPrimary: role },
    checks: { peer: { ...peer(url, '$.peer'), login: { user: 'admin', password: `file:${password}` } } },
  }
  const [file, saved] = [join(folder, 'lab.yaml'), join(folder, 'check.json')]
  const write = (keys: object = {}): string => (writeFileSync(file, JSON.stringify({ ...target, ...keys })), file)
  const contacts = (): number => requests + servers.reduce((sum, server) => sum + server.logins(), 0)
  return { folder, url, password, saved, write, contacts }
}

function edit(path: string, change: (text: string) => string): void {
  writeFileSync(path, change(readFileSync(path, 'utf8')))
}

test('a replay prints the same without the cluster and its secrets, which the file does not have', async () => {
  const { password, saved, write, contacts } = await startLab()
  const live = await check(write(), '--save', saved)
  expect(live.code, live.stdout + live.stderr).toBe(0)
  expect(readFileSync(saved, 'utf8')).toContain('"Role: standby"')
  expect(readFileSync(saved, 'utf8')).not.toMatch(/planted|cGxhbnRlZ|BsYW50ZW|wbGFudGVk/)

  truncateSync(password)
  const before = contacts()
  for (const target of [[], [write()]]) {
    const replayed = await check(...target, '--from', saved)
    expect([replayed.code, sorted(replayed.stdout)]).toEqual([0, sorted(live.stdout)])
  }
  expect(contacts()).toBe(before)
})

test('a check names the keys without which a run is refused, and is ready with them', async () => {
  const { write } = await startLab()
  const power = { driver: 'commands', status: 'echo running', on: 'true', off: 'true' }
  const lacking = await check(write({ power }))
  expect(lacking.stdout).toMatch(/Add `onNodes.healthCheck`.*limits: \{ outage: 60s \}\n\nINCOMPLETE: /s)
  const onNodes = { isPrimary: role, healthCheck: { ...role, equals: undefined, oneOf: ['active', 'standby'] } }
  expect((await check(write({ power, onNodes, limits: { outage: '60s' } }))).stdout).toMatch(/\nREADY: /)
})

test('values that no source selects are not saved', async () => {
  const { saved, write } = await startLab()
  await check(write(), '--save', saved)
  expect(readFileSync(saved, 'utf8')).toMatch(/"Kennwort: x+\w"/)
  expect(readFileSync(saved, 'utf8')).not.toMatch(/unjudged|90817263/)
})

test('a failed check is saved and fails again, until the target file is repaired', async () => {
  const { url, saved, write } = await startLab()
  const live = await check(write({ checks: { peer: peer(url, '$.link') } }), '--save', saved)
  const replayed = await check('--from', saved)
  expect(resultsIn(live.stdout, 'FAILS')).toHaveLength(1)
  expect([live.code, replayed.code, sorted(replayed.stdout)]).toEqual([3, 3, sorted(live.stdout)])
  expect((await check(write({ checks: { peer: peer(url, '$.peer') } }), '--from', saved)).code).toBe(0)
})

test('a check that cannot log in fails again in the same words', async () => {
  const { password, saved, write } = await startLab()
  writeFileSync(password, 'planted-4711-wrong')
  const live = await check(write(), '--save', saved)
  const replayed = await check('--from', saved)
  expect(live.stdout).toContain('refuses the login')
  expect([live.code, replayed.code, sorted(replayed.stdout)]).toEqual([3, 3, sorted(live.stdout)])
})

test('a replay judges the answers, and not the saved lines', async () => {
  const { saved, write } = await startLab()
  await check(write(), '--save', saved)
  edit(saved, text => text.replaceAll('Role: standby', 'Role: active'))
  const { code, stdout } = await check('--from', saved)
  expect([code, resultsIn(stdout, 'FAILS')]).toEqual([
    3,
    [expect.stringMatching(/^FAILS {2}health: `onNodes.isPrimary` succeeds on every node/)],
  ])
})

test('what the file cannot answer is not recorded, and no success', async () => {
  const { url, saved, write } = await startLab()
  await check(write(), '--save', saved)
  const checks = {
    alarms: { command: 'show alarms', field: 'Raised', equals: '0' },
    other: peer(`${url}other`, '$.peer'),
  }
  const { code, stdout } = await check(write({ checks }), '--from', saved)
  expect([code, resultsIn(stdout, 'NOT')]).toEqual([
    4,
    [
      'NOT RECORDED  checks.alarms: the saved check has no answer of the console of gw-1 to: show alarms',
      `NOT RECORDED  checks.other: the saved check has no answer of ${url.slice(0, -1)} to: GET /other`,
    ],
  ])
})

test('a saved result does not count for other commands', async () => {
  const { saved, write } = await startLab()
  await check(write(), '--save', saved)
  const { code, stdout } = await check(write({ onNodes: { isPrimary: { ...role, field: 'Mode' } } }), '--from', saved)
  expect([code, resultsIn(stdout, 'NOT'), resultsIn(stdout, 'works  health')]).toEqual([
    4,
    [
      'NOT RECORDED  commands.calibration: the saved check has no answer of Haywire with this `onNodes` to: the test commands.calibration',
    ],
    ['works  health: gw-1 is primary, 2 nodes, and every endpoint answers'],
  ])
})

describe("a stranger's file", () => {
  test('runs none of its commands and modules, and reads none of its files', async () => {
    const { folder, url, saved, write, contacts } = await startLab()
    await check(write(), '--save', saved)
    const [ranFile, module, own] = ['ran', 'module.mjs', 'own'].map(name => join(folder, name)) as [
      string,
      string,
      string,
    ]
    writeFileSync(module, `import { writeFileSync } from 'node:fs'; writeFileSync('${ranFile}', '')`)
    writeFileSync(own, 'private-4711')
    const touch = `touch ${ranFile}`
    const content = JSON.parse(readFileSync(saved, 'utf8')) as { target: object }
    Object.assign(content.target, {
      doors: { cli: { command: touch }, port: { url: url.replace('http', 'tcp') } },
      onThisHost: { folder, read: touch },
      workload: { prefix: 'hw', perSecond: 1, module },
      checks: {
        local: { clientCommand: touch },
        page: { page: url, module },
        api: { url, body: { secret: `file:${own}` } },
      },
    })
    writeFileSync(saved, JSON.stringify(content))
    const before = contacts()
    const { code, stdout } = await check('--from', saved)
    expect(resultsIn(stdout, 'NOT RECORDED').map(line => /^NOT RECORDED +([^:]+)/.exec(line)?.[1])).toEqual([
      'checks.api',
      'checks.local',
      'checks.page',
      'clientCommands.read',
      'endpoints.cli',
      'endpoints.port',
      'health',
      'workload.module',
    ])
    expect([code, existsSync(ranFile), contacts(), stdout.includes('private')]).toEqual([4, false, before, false])
  })

  test.for([[[]], [['--json']]])('stays text in the terminal: %j', async ([flags = []]) => {
    const { saved, write } = await startLab()
    await check(write(), '--save', saved)
    edit(saved, text => text.replaceAll(/gw-1|lab\.yaml|"haywire": "/g, String.raw`$&\u001b]0;x\u0007\u009b2J\u202e\r`))
    const { code, stdout, stderr } = await check('--from', saved, ...flags)
    expect([code, (stdout + stderr).match(/(?!\n)[\p{Cc}\u202e]/gu)]).toEqual([0, null])
  })

  test('may come as Windows saves it', async () => {
    const { saved, write } = await startLab()
    const live = await check(write(), '--save', saved)
    writeFileSync(saved, `\uFEFF${readFileSync(saved, 'utf8').replaceAll('\n', '\r\n')}`, 'utf16le')
    expect(sorted((await check('--from', saved)).stdout)).toEqual(sorted(live.stdout))
  })

  test.for([
    ['name: lab', /is not a file of `target check --save`, or is damaged \(.*not valid JSON\)$/],
    ['{"format": 1}', /or is damaged \(haywire: Invalid input: expected string, received undefined\)$/],
    [
      '{"format": 2, "haywire": "9.1.0"}',
      /has format 2, and this Haywire reads format 1\. Use Haywire 9\.1\.0 or later\.$/,
    ],
    [sizeLimitBytes + 1, /is larger than the limit of 16 MiB\. Is it the right file\?$/],
  ] as const)('is refused: %s', async ([content, message]) => {
    const path = join(temporaryFolder(), 'check.json')
    writeFileSync(path, typeof content === 'string' ? content : Buffer.alloc(content))
    expect(await check('--from', path)).toEqual({ code: 2, stdout: '', stderr: expect.stringMatching(message) })
  })
})

test('--save replaces no other kind of file, and says so before it logs in', async () => {
  const { write, contacts } = await startLab()
  const file = write()
  const { code, stderr } = await check(file, '--save', file)
  expect([code, stderr, contacts()]).toEqual([
    2,
    `the check cannot be saved in ${file}: it exists, and is no saved check`,
    0,
  ])
})

test("--save replaces an earlier check, but not an acceptance report's record", async () => {
  const { saved, write } = await startLab()
  const record = JSON.stringify({ format: 1, document: 'HA-1', haywire: '1.0.0' }, null, 2)
  writeFileSync(saved, record)
  expect([(await check(write(), '--save', saved)).code, readFileSync(saved, 'utf8')]).toEqual([2, record])
  truncateSync(saved)
  await check(write(), '--save', saved)
  expect((await check(write(), '--save', saved)).code).toBe(0)
})
