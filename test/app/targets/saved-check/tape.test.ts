// What comes back from a saved check for pages, for a weak password, and for answers that do not fit into the file.
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { readSavedCheck, savedCheckText } from '../../../../app/targets/saved-check/format.ts'
import { replayCheck } from '../../../../app/targets/saved-check/replay.ts'
import { saveCheck } from '../../../../app/targets/saved-check/save.ts'
import { readTargetText } from '../../../../app/targets/target-file.ts'
import { findBrowser, KeptBrowser } from '../../../../harness/access/browser/browser.ts'
import { PageReader } from '../../../../harness/access/browser/page-reader.ts'
import { Tab } from '../../../../harness/access/browser/tab.ts'
import { exchangeHttp, longTimeouts } from '../../../../harness/access/http/exchange.ts'
import { responseAt } from '../../../../harness/probes/http.ts'
import { readSecret } from '../../../../harness/access/secrets.ts'
import type { Shell } from '../../../../harness/access.ts'
import { parseXConfiguration } from '../../../../harness/systems/expressway/parse/xconfiguration.ts'
import { consoleReadings } from '../../../../harness/systems/expressway/readings/console.ts'
import { runIn } from '../../../../harness/systems/generic/on-nodes.ts'
import { duringTest, taped } from '../../../../harness/tape.ts'
import { answerOfExit } from '../../../../harness/text/no-answer.ts'
import { textOf } from '../../../../harness/text/error-text.ts'
import { portOf } from '../../../harness/probes/listening.ts'
import { localShell } from '../../../local-shell.ts'
import { temporaryFolder } from '../../../reports/literal.ts'
import { untilEnd } from '../../../until-end.ts'

const target = readTargetText(
  Buffer.from(
    `{ name: lab, system: generic, nodes: [{ container: server-a }, { container: server-b }], endpoints: { web: { url: 'http://NODE/', expect: ready } } }`,
  ),
  'lab.yaml',
)

/** Saves what `work` asks. `replay` then runs other work on that file. */
async function save(work: () => Promise<unknown>) {
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  onTestFinished(() => stderr.mockRestore())
  const path = join(temporaryFolder(), 'check.json')
  await saveCheck(path, { file: 'lab.yaml', target, print: () => undefined }, async ({ opened }) => {
    opened?.(target)
    await work()
  })
  const replay = async (again: () => Promise<string>): Promise<string> => {
    let result = ''
    await replayCheck(path, undefined, async () => void (result = await again().catch(textOf)))
    return result
  }
  return { path, said: stderr.mock.calls.join(''), replay }
}

const ask = (command: string, answer = 'asked the cluster'): Promise<string> =>
  taped(
    () => ({ at: 'node-1', ask: command }),
    () => Promise.resolve(answer),
  )

test('a password that is an ordinary word is masked with a warning, and its requests still match', async () => {
  vi.stubEnv('LAB_PASSWORD', 'console')
  onTestFinished(() => void vi.unstubAllEnvs())
  const { path, said, replay } = await save(() => ask(`show ${readSecret('env:LAB_PASSWORD')} state`, 'up'))
  expect(readFileSync(path, 'utf8')).toContain('show [redacted] state')
  expect(said).toContain('warning: a password is short or an ordinary word')
  expect(await replay(() => ask('show console state'))).toBe('up')
})

test('the longest answers are left out of a file that would be too large', async () => {
  const { path, replay } = await save(() =>
    Promise.all([ask('show log', 'a line\n'.repeat(1000)), ask('show state', 'up')]),
  )
  const { text, leftOut } = savedCheckText(readSavedCheck(path), 5000)
  writeFileSync(path, text)
  expect([text.length < 5000, leftOut]).toEqual([true, 1])
  expect(await replay(() => ask('show state'))).toBe('up')
  expect(await replay(() => ask('show log'))).toBe('the saved check has no answer of node-1 to: show log')
})

test("an API's response also answers a probe, unless only one of them has a login", async () => {
  const site = createServer((_, response) => response.end('ready'))
  const place = { host: '127.0.0.1', port: await portOf(site) }
  const { replay } = await save(() => exchangeHttp(place, { method: 'GET', path: '/state' }, longTimeouts))
  const probe = async (headers: Record<string, string>): Promise<string> => {
    const response = await responseAt(place, { secure: false, path: '/state', everyMs: 1000, headers }, 10_000)
    return 'body' in response ? response.body : response.error
  }
  expect(await replay(() => probe({}))).toBe('ready')
  expect(await replay(() => probe({ authorization: 'Bearer x' }))).toBe(
    `the saved check has no answer of http://127.0.0.1:${place.port} to: GET /state with a login`,
  )
})

test('a cookie is masked wherever it occurs, unless it only names a node', async () => {
  const site = createServer((_, response) =>
    response.setHeader('set-cookie', ['id=planted-4711; Path=/', 'backend=server-a']).end('planted-4711 at server-a'),
  )
  const place = { host: '127.0.0.1', port: await portOf(site) }
  const { path } = await save(() => exchangeHttp(place, { method: 'GET', path: '/' }, longTimeouts))
  expect(readSavedCheck(path).exchanges).toMatchObject([
    { answer: { headers: { 'set-cookie': ['…', '…'] }, body: '[redacted] at server-a' } },
  ])
})

describe.skipIf(!findBrowser())('pages', { timeout: 120_000 }, () => {
  const pages: Record<string, string> = {
    '/': '<a href=/peers>Peers</a> <a href=/alarms>Alarms</a>',
    '/peers': '<p>State: <b>online</b></p><p>API token: <b>planted-4711</b></p>',
  }

  async function stateAfter(url: string, link: string | RegExp): Promise<string> {
    const [browser, signal] = [new KeptBrowser(), untilEnd()]
    const tab = new Tab(browser, { url: 'http://127.0.0.1/' })
    try {
      const page = await tab.page()
      await tab.goTo(page, url, signal, 30_000)
      const reader = new PageReader(page, { within: link === 'Cluster' ? '5s' : '30s' })
      await reader.press(link, signal)
      return await reader.until('the state', seen => seen.values({ state: 'State' }).state, signal)
    } finally {
      await browser.close()
    }
  }

  test('are found by what was clicked, whatever its label in the target file', async () => {
    const site = createServer(({ url = '' }, response) =>
      response.setHeader('content-type', 'text/html').end(pages[url]),
    )
    const url = `http://127.0.0.1:${await portOf(site)}/`
    let refusal = ''
    const { path, replay } = await save(async () => {
      await stateAfter(url, 'Peers')
      refusal = await stateAfter(url, 'Cluster').catch(textOf)
    })
    expect(readFileSync(path, 'utf8')).not.toContain('planted')
    expect(await replay(() => stateAfter(url, /Members|Peers/))).toBe('online')
    expect(refusal).toContain('there is no button or link "Cluster", only "Peers", "Alarms"')
    expect(await replay(() => stateAfter(url, 'Cluster'))).toBe(refusal)
    expect(await replay(() => stateAfter(url, 'Alarms'))).toBe(
      `the saved check has no answer of the browser to: ${url} > click "Alarms"`,
    )
  })
})

test.for<[string, boolean | null]>([
  ['echo Kennwort geheim; echo PIN geheim >&2', true],
  ['echo geheim; echo password authentication failed; exit 1', null],
])('the plain status command %j is saved without its words, and gives the same answer', async ([script, answer]) => {
  const file = join(temporaryFolder(), 'status')
  writeFileSync(file, script)
  const ask = async (): Promise<string> => {
    const shell: Pick<Shell, 'run'> = {
      run: (command, options) =>
        taped(
          () => ({ at: 'a', ask: command }),
          () => localShell.run(command, options),
        ),
    }
    return String(answerOfExit(await runIn(shell, 'a', `sh ${file}`, { signal: untilEnd(), timeoutMs: 60_000 })))
  }
  const { path, replay } = await save(ask)
  expect([readFileSync(path, 'utf8').includes('geheim'), await replay(ask)]).toEqual([false, String(answer)])
})

test("the values of a product's settings and events are not saved, and their readings give the same", async () => {
  const answers: Record<string, string> = {
    xConfiguration: '*c xConfiguration SNMP V2Name: "geheim 4711"\n\nOK\n',
    'eventlog 5': '2027-01-05T05:45:14.011+01:00 exwc1 web: Event="Changed" Detail="geheim" UTCTime="2027-01-05"\n',
  }
  const enter = (_: string, ask: string): Promise<string> =>
    taped(
      () => ({ at: 'a', ask }),
      async () => answers[ask] ?? '',
    )
  const console = { enter, settings: async () => parseXConfiguration(await enter('a', 'xConfiguration')) }
  const read = async (): Promise<string> => {
    const told: string[] = []
    for (const name of ['settings', 'event-log'] as const)
      told.push((await duringTest(name, () => consoleReadings[name].read({ node: 'a', console } as never))).told)
    return told.join()
  }
  const { path, replay } = await save(read)
  expect([/geheim|4711"/.test(readFileSync(path, 'utf8')), await replay(read)]).toEqual([false, '1 settings,1 records'])
})
