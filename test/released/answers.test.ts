// A yes stays a yes: what a release accepted on a healthy cluster is still accepted, and its broken counterpart is not.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, afterEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { readTargetText } from '../../app/targets/target-file.ts'
import { endpointTrials } from '../../harness/systems/generic/endpoint-trials.ts'
import type { GenericTarget } from '../../harness/systems/generic/target.ts'
import { accessTo } from '../../harness/systems/index.ts'
import { missingPrograms } from '../../scripts/test-programs.ts'
import { untilEnd } from '../until-end.ts'
import { startLab, table, type Entry } from './answers/lab.ts'

const lab = await startLab()
afterAll(() => lab[Symbol.dispose]())
afterEach(() => void vi.unstubAllEnvs())

const targetIn = (text: string): GenericTarget =>
  readTargetText(Buffer.from(text), `${lab.folder}/lab.yaml`) as GenericTarget

/** Undefined if the check or the endpoint of that name says yes. */
async function problemOf(name: string, target: GenericTarget): Promise<string | undefined> {
  const [access, check] = [accessTo(target), target.checks?.[name]]
  onTestFinished(() => access.close())
  if (check) return (await access.readSource(check, { called: name, primary: 'fw-a', signal: untilEnd() })).problem
  const [trial] = endpointTrials(target).filter(one => one.name === name)
  return trial.whyClosed()
}

let count = 0
function problemWith(entry: Entry, output: string | null): Promise<string | undefined> {
  const name = `source-${(count += 1)}`
  return problemOf(name, targetIn(lab.targetFor([[name, entry, output]])))
}

test.for(Object.entries(table))('%s', async ([, entry]) => {
  const problem = await problemWith(entry, entry.healthy)
  expect(problem).toEqual(entry.ambiguous && expect.stringContaining('Replace `expect` with `'))
  for (const output of entry.broken ?? []) expect.soft(await problemWith(entry, output), String(output)).toBeDefined()
})

describe('if a yes could hide a broken cluster, the message has the edit that restores it', () => {
  test.for([
    {
      check: { absent: 'down' },
      healthy: 'MII Status: up\nDown Delay (ms): 200',
      problem: String.raw`showed "Down" in a label, which is close to "down": if that line is harmless, add ${'`'}ignore: '^Down Delay \(ms\)'${'`'}`,
      edit: { ignore: String.raw`^Down Delay \(ms\)` },
    },
    {
      check: { absent: 'error', ignore: '^Since' },
      healthy: ' state: ONLINE\n errors: No known data errors',
      problem: String.raw`showed "errors" in a label, which is close to "error": if that line is harmless, add '^\W*errors' to ${'`ignore`'}`,
      edit: { ignore: ['^Since', String.raw`^\W*errors`] },
    },
    {
      check: { expect: 'master', extract: String.raw`version: (\S+)` },
      healthy: 'role: master\nversion: 7.2',
      problem:
        'did not show "master" in what `extract` finds: "version: 7.2" (if it is meant for another line, remove `extract`)',
      edit: { extract: undefined },
    },
    {
      check: { url: '$OUTPUT', expect: 'active' },
      healthy: '<p data-role="active">fw-a',
      problem: `did not show "active", but "fw-a" (to look for it in the HTML code, expect 'data-role="active"')`,
      edit: { expect: 'data-role="active"' },
    },
    {
      check: { clientCommand: 'lines=$(grep ERROR "$OUTPUT")\ntest -z "$lines"' },
      healthy: 'all fine',
      problem: 'exited 1 at line 1 of its script (if that line may fail, end it with `|| true`)',
      edit: { clientCommand: 'lines=$(grep ERROR "$OUTPUT") || true\ntest -z "$lines"' },
    },
  ])('$check', async ({ check, healthy, problem, edit }) => {
    expect(await problemWith({ check, healthy }, healthy)).toBe(problem)
    expect(await problemWith({ check: { ...check, ...edit }, healthy }, healthy)).toBeUndefined()
  })
})

describe.skipIf(missingPrograms(['curl']))("an endpoint's command", () => {
  /** It answers every request itself, as a cache does. */
  async function startProxy(body: string): Promise<string> {
    const proxy = createServer((_, response) => response.end(body)).listen(0, '127.0.0.1')
    await once(proxy, 'listening')
    onTestFinished(() => proxy.close().closeAllConnections())
    const variables = Object.keys(process.env).filter(name => /_proxy$/i.test(name))
    for (const name of [...variables, 'no_proxy', 'NO_PROXY']) vi.stubEnv(name, undefined)
    return `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`
  }

  function problemAt(port: number, edit = ''): Promise<string | undefined> {
    const endpoint = `web: { command: 'curl -sf http://127.0.0.2:${port}/home', expect: Welcome }`
    return problemOf('web', targetIn(`${lab.targetFor([]).replace('endpoints:', `endpoints:\n  ${endpoint}`)}${edit}`))
  }

  async function closedPort(): Promise<number> {
    const server = createServer().listen(0, '127.0.0.2')
    await once(server, 'listening')
    const { port } = server.address() as AddressInfo
    await once(server.close(), 'close')
    return port
  }

  test("reaches a service that the shell's proxy cannot", async () => {
    vi.stubEnv('http_proxy', await startProxy('Bad Gateway'))
    expect(await problemAt(lab.port)).toBeUndefined()
  })

  test('uses the proxy that the file names', async () => {
    const edit = `clientCommands: { env: { http_proxy: '${await startProxy('Welcome')}' } }`
    expect(await problemAt(await closedPort(), edit)).toBeUndefined()
  })

  test("is refused if only the shell's proxy answers, until the file names that proxy", async () => {
    vi.stubEnv('http_proxy', await startProxy('Welcome'))
    const port = await closedPort()
    const edit = "clientCommands: { env: { http_proxy: 'env:http_proxy', no_proxy: '', NO_PROXY: '' } }"
    expect(await problemAt(port)).toBe(
      "the endpoint web gives no answer: exit code 7. It did not get this shell's proxy, which could answer for a " +
        `dead service. If it needs the proxy, add \`${edit}\``,
    )
    expect(await problemAt(port, edit)).toBeUndefined()
  })
})
