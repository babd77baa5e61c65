// The dashboard's server: the changes that it sends, who may connect, and that viewers cannot affect the run.
import { appendFileSync, globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { HistoryEvent } from '../../../harness/history/history.ts'
import { historyLine } from '../../../harness/history/history.ts'
import { startClock } from '../../../harness/time/clock.ts'
import type { Change } from '../../../reports/dashboard/change.ts'
import { Tape } from '../../../reports/dashboard/page/tape.js'
import { phrases } from '../../../reports/dashboard/phrases.ts'
import { readPostedAnswer } from '../../../reports/answer.ts'
import { hashOf } from '../../../reports/html/markup.ts'
import { serveDashboard, type Dashboard, type Controls } from '../../../reports/dashboard/serve.ts'
import { ChangeBuilder } from '../../../reports/dashboard/change-builder.ts'
import { begin, ended, fault, glossary, run, steps, temporaryFolder, verdict } from '../literal.ts'

const { systems } = glossary
const measured = { outages: () => [], made: () => [] }

const sample = (t: number, error?: string): HistoryEvent => ({
  t,
  type: 'sample',
  probe: 'vip-tcp',
  from: 'harness',
  ...(error === undefined ? { value: { connected: true } } : { error }),
})

test('a thousand equal samples are one change, and an interruption is dated by its first failed sample', () => {
  const story = new ChangeBuilder(system => systems[system], measured)
  const samples = Array.from({ length: 1000 }, (_, index) => sample(10 + index))
  const changes = story.take([...begin, ...samples, sample(2000, 'timeout'), sample(2050, 'timeout'), sample(5000)])
  expect(changes.filter(({ of }) => of === 'thing')).toEqual([
    { t: 10, of: 'thing', about: 'door', name: 'VIP', words: [answers] },
    {
      t: 2000,
      of: 'thing',
      about: 'door',
      name: 'VIP',
      words: [{ ...answers, style: 'bad', text: 'no answer' }],
      silentT: 2000,
    },
    { t: 5000, of: 'thing', about: 'door', name: 'VIP', words: [answers] },
  ])
})
const answers = { style: 'good', text: 'answers' }

test('a state expires if it is no longer sampled', () => {
  const story = new ChangeBuilder(system => systems[system], measured)
  const changes = story.take([...begin, sample(10), fault(20_000, 'requested', 'a loses power')])
  expect(changes.at(-1)).toEqual({ t: 15_010, of: 'thing', about: 'door', name: 'VIP', words: [] })
})

async function served(
  options: { controls?: Controls; lasts?: boolean; secrets?: string[] } = {},
): Promise<{ board: Dashboard; runDir: string; at: string }> {
  const { controls, lasts = false, secrets = [] } = options
  const runDir = temporaryFolder()
  mkdirSync(join(runDir, 'evidence'))
  writeFileSync(join(runDir, 'evidence', 'status.txt'), 'role \u001B[31mprimary\u001B[0m, password hunter22')
  writeFileSync(join(runDir, 'context.json'), '{}')
  const events = [...begin, sample(10), fault(20, 'requested', 'hunter22 \u001B[2Jloses power'), ...steps('pass')]
  const end = [ended, verdict('one-active-at-a-time', 'pass', 'never two')]
  writeFileSync(join(runDir, 'history.jsonl'), [...events, ...(lasts ? [] : end)].map(historyLine).join(''))
  if (!lasts) writeFileSync(join(runDir, 'run.json'), JSON.stringify(run('pass')))
  const dashboard = await serveDashboard({ glossary, measured, ...(controls && { controls }) })
  onTestFinished(() => dashboard.close())
  dashboard.show({ runDir, clock: startClock(), secrets, lasts })
  return { board: dashboard, runDir, at: new URL(dashboard.viewers).origin }
}

const bearing = (address: string): { Authorization: string } => ({
  Authorization: `Bearer ${new URL(address).hash.slice(1)}`,
})

/** The changes that a viewer gets until one is there that ends the wait. */
async function changesFor(address: string, until: (change: Change) => boolean, from = ''): Promise<Change[]> {
  const response = await fetch(new URL('/run/changes', address), {
    headers: { ...bearing(address), 'Last-Event-ID': from },
  })
  const changes: Change[] = []
  let rest = ''
  const decoder = new TextDecoder()
  for await (const part of response.body ?? []) {
    const blocks = (rest + decoder.decode(part, { stream: true })).split('\n\n')
    rest = blocks.pop() ?? ''
    for (const block of blocks)
      if (block.startsWith('event: changes'))
        changes.push(...(JSON.parse(/^data: (.*)$/m.exec(block)?.[1] ?? '[]') as Change[]))
    if (changes.some(until)) break
  }
  return changes
}

test('a late viewer gets the same changes, without secrets or escape sequences', async () => {
  const { board: dashboard } = await served({ secrets: ['hunter22'] })
  const isEnd = ({ of }: Change): boolean => of === 'end'
  const first = await changesFor(dashboard.viewers, isEnd)
  expect(first.find(({ of }) => of === 'fault')).toMatchObject({ title: '[redacted] loses power' })
  expect(await changesFor(dashboard.presenter, isEnd)).toEqual(first)
})

test('evidence is that of the run, as text', async () => {
  const { board: dashboard } = await served({ secrets: ['hunter22'] })
  const get = (path: string): Promise<Response> =>
    fetch(new URL(`/run/evidence?path=${encodeURIComponent(path)}`, dashboard.viewers), {
      headers: bearing(dashboard.viewers),
    })
  const shown = await get('evidence/status.txt')
  expect([shown.headers.get('content-type'), await shown.text()]).toEqual([
    'text/plain;charset=UTF-8',
    'role primary, password [redacted]',
  ])
  for (const path of ['context.json', 'evidence/../context.json', '/etc/hostname', 'evidence', ''])
    expect((await get(path)).status, path).toBe(404)
})

test('only those with the address are let in, and only the presenter may change anything, also through a proxy', async () => {
  const stop = vi.fn<() => void>()
  const { board: dashboard, at } = await served({ controls: { stop }, lasts: true })
  const post = async (path: string, headers: Record<string, string>): Promise<number> =>
    (await fetch(`${at}/run/${path}`, { method: 'POST', headers, body: '{}' })).status
  expect((await fetch(`${at}/run/changes`)).status).toBe(401)
  expect((await fetch(`${at}/run/changes`, { headers: { Authorization: 'Bearer x' } })).status).toBe(401)
  expect(await post('stop', { Origin: at })).toBe(401)
  // No other site's page gets permission to send the header.
  const preflight = await fetch(`${at}/run/stop`, { method: 'OPTIONS', headers: { Origin: 'http://other.example' } })
  expect([preflight.status, preflight.headers.get('Access-Control-Allow-Origin')]).toEqual([401, null])
  expect(await post('stop', { ...bearing(dashboard.viewers), Origin: at })).toBe(403)
  expect(stop).not.toHaveBeenCalled()
  // As nginx passes it on by default: Origin is the proxy's, Host is ours.
  expect(await post('stop', { ...bearing(dashboard.presenter), Origin: 'https://proxy.example' })).toBe(204)
  expect(stop).toHaveBeenCalledOnce()
  const page = await fetch(at)
  const html = await page.text()
  const [, inline] = /<script>([^]*?)<\/script>/.exec(html) ?? []
  const [, importMap] = /<script type="importmap">([^]*?)<\/script>/.exec(html) ?? []
  expect(page.headers.get('content-security-policy')).toContain(
    `default-src 'none'; script-src 'self' '${hashOf(inline ?? '')}' '${hashOf(importMap ?? '')}';`,
  )
  expect(page.headers.get('referrer-policy')).toBe('no-referrer')
})

test.each([true, false])('a comment is added to the history; the run is still going: %s', async lasts => {
  const { board: dashboard, runDir, at } = await served({ lasts })
  const leave = async (remark: unknown): Promise<[number, string]> => {
    const response = await fetch(`${at}/run/remarks`, {
      method: 'POST',
      headers: { ...bearing(dashboard.viewers), Origin: at },
      body: JSON.stringify(remark),
    })
    return [response.status, await response.text()]
  }
  await changesFor(dashboard.viewers, ({ of }) => of === 'step')
  expect(await leave({ who: ' ', text: 'seen' })).toEqual([400, 'enter your name'])
  expect(await leave({ who: 'Anna', text: 'x', severity: 'grave' })).toEqual([
    400,
    'the severity must be one of: blocking, before go-live, minor',
  ])
  expect((await leave({ who: 'Anna', text: 'x'.repeat(5000) }))[0]).toBe(413)
  expect(await leave({ who: 'Anna', text: 'The <b>fan</b> is loud\u0007', severity: 'minor', t: 3 })).toEqual([204, ''])
  const last = readFileSync(join(runDir, 'history.jsonl'), 'utf8').trim().split('\n').at(-1) ?? ''
  expect(JSON.parse(last)).toMatchObject({
    type: 'remark',
    who: 'Anna',
    text: 'The <b>fan</b> is loud',
    severity: 'minor',
  })
  await changesFor(dashboard.viewers, ({ of }) => of === 'remark')
})

test('new events arrive at once, also after a lost connection', async () => {
  const { board: dashboard, runDir } = await served({ lasts: true })
  await changesFor(dashboard.viewers, ({ of }) => of === 'step')
  appendFileSync(join(runDir, 'history.jsonl'), historyLine(verdict('one-active-at-a-time', 'pass', 'never two')))
  const later = await changesFor(dashboard.viewers, ({ of }) => of === 'verdict', '1.0')
  expect(later).toMatchObject([{ of: 'verdict', statement: 'At most one server is active.', verdict: 'pass' }])
})

test('a stuck viewer blocks nothing', async () => {
  const { board: dashboard, at } = await served()
  const deaf = connect(Number(new URL(at).port), '127.0.0.1')
  deaf.pause()
  deaf.write(
    `GET /run/changes HTTP/1.1\r\nHost: x\r\nAuthorization: ${bearing(dashboard.viewers).Authorization}\r\n\r\n`,
  )
  expect((await changesFor(dashboard.viewers, ({ of }) => of === 'end')).at(-1)).toMatchObject({
    of: 'end',
    ending: 'pass',
  })
  deaf.destroy()
})

test('a page shows the same state for any time, whenever it connected', () => {
  const told: Change[] = [
    { t: 0, of: 'scenario', phase: 'begin', title: 'power loss' },
    { t: 100, of: 'fault', id: 'f', node: 'a', phase: 'requested', title: 'a loses power', effect: 'off' },
    { t: 150, of: 'outage', id: 'f', ms: 50 },
    { t: 900, of: 'made', thing: 'account', acknowledged: 3, refused: 0, unknown: 0 },
    // Measured anew when it was over, and found to have begun earlier.
    { t: 120, of: 'outage', id: 'f', ms: 300, toT: 420 },
  ]
  const early = new Tape()
  for (const change of told) {
    early.add([change])
    early.at(1000)
  }
  const late = new Tape()
  late.add(told)
  for (const tape of [early, late]) {
    expect(tape.at(1000).outages.get('f')).toMatchObject({ ms: 300, fromT: 120, toT: 420 })
    expect([tape.at(110).outages.size, tape.at(110).made.size, tape.at(110).isAway('a')]).toEqual([0, 0, true])
  }
})

test('simultaneous faults share one entry, because the outage cannot be attributed to either', () => {
  const begun = (t: number, id: string): HistoryEvent => ({ ...fault(t, 'requested'), id }) as HistoryEvent
  const tape = new Tape()
  tape.add(
    new ChangeBuilder(system => systems[system], measured).take([
      ...begin,
      begun(100, 'a'),
      begun(150, 'b'),
      begun(5000, 'c'),
    ]),
  )
  expect(tape.at(9000).notes).toMatchObject([{ t: 100, faults: [{ id: 'a' }, { id: 'b' }] }, { faults: [{ id: 'c' }] }])
})

test('every phrase is used', () => {
  const folder = join(import.meta.dirname, '../../../reports/dashboard/page')
  const page = globSync(join(folder, '*.js'))
    .map(file => readFileSync(file, 'utf8'))
    .join('')
  const runner = globSync(join(import.meta.dirname, '../../../app/scenario/*.ts'))
    .map(file => readFileSync(file, 'utf8'))
    .join('')
  const isUsed = (key: string): boolean =>
    key.startsWith('activity-') ? runner.includes(`'${key.replace('activity-', '')}'`) : page.includes(`'${key}'`)
  expect(Object.keys(phrases.english).filter(key => !isUsed(key))).toEqual([])
})

test('only the presenter can answer, and only the open question', async () => {
  const answers: unknown[] = []
  const answer = (posted: unknown): void => void answers.push(readPostedAnswer(posted, { pause: 'p', text: 'Green' }))
  const { board, at } = await served({ controls: { stop: () => undefined, answer }, lasts: true })
  const post = async (changes: object, address = board.presenter): Promise<string> => {
    const body = JSON.stringify({ pause: 'p', choice: 'pass', by: 'Ada', ...changes })
    const response = await fetch(`${at}/run/answer`, { method: 'POST', headers: bearing(address), body })
    return `${response.status} ${await response.text()}`
  }
  expect(await post({}, board.viewers)).toBe('403 only the presenter can do that')
  expect(await post({ pause: 'earlier' })).toBe('400 this question is no longer open')
  expect(await post({ choice: undefined })).toBe('400 the answer must be one of: pass, fail, cannot tell')
  expect(await post({ by: ' ' })).toBe('400 enter your name')
  expect(await post({ note: 'x'.repeat(1001) })).toBe('400 a note can have at most 1000 characters')
  expect(await post({ photo: btoa('<svg width="1" height="1"/>') })).toBe(
    '400 a photo must be a PNG or JPEG file, not SVG',
  )
  expect(await post({ note: 'both\n\u001B[32mgreen' })).toBe('204 ')
  expect(answers).toEqual([{ outcome: 'pass', by: 'Ada', note: 'both green', via: 'board' }])
})
