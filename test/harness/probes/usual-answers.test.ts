// An endpoint serves only if it answers as the healthy cluster did.
import { appendFileSync, mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { samplersOf } from '../../../harness/probes/endpoint-samplers.ts'
import { UsualAnswers } from '../../../harness/probes/usual-answers.ts'
import { startClock } from '../../../harness/time/clock.ts'
import { untilEnd } from '../../until-end.ts'
import { portOf } from './listening.ts'

const target = { nodes: ['node-a', 'node-b'].map(name => ({ name, addresses: { public: '192.0.2.1' } })) }

/** Each answer is a status, or the place that `/` redirects to. Resolves with what is wrong with the last one. */
async function wrongAfter(healthy, later, serves = []) {
  const answers = [...healthy, later]
  const server = createServer((request, response) => {
    const answer = request.url === '/' ? answers.shift() : 200
    if (typeof answer === 'number') response.writeHead(answer).end()
    else response.writeHead(302, { location: answer }).end()
  })
  const folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-usual-'))
  onTestFinished(() => folder.remove())
  const history = join(folder.path, 'history.jsonl')
  writeFileSync(history, '')
  const http = { secure: false, path: '/', everyMs: 500, followRedirects: true, serves }
  const endpoint = { name: 'web', host: '127.0.0.1', port: await portOf(server), everyMs: 100, http }
  const [samples, signal] = [[], untilEnd()]
  const recording = { clock: startClock(), emit: sample => samples.push(sample) }
  const { look } = samplersOf(
    endpoint,
    recording,
    signal,
    new UsualAnswers({ historyPath: history, target }, signal),
  ).at(-1)
  const ask = () => new Promise(resolve => look({ t: 0, slipMs: 0 }, resolve))
  for (const _ of healthy) await ask()
  appendFileSync(history, '{"t":1,"type":"fault","id":"a","fault":"power-off","node":"a","phase":"requested"}\n')
  await ask()
  expect(samples.map(({ error }) => error)).toEqual([...healthy, later].map(() => undefined))
  return samples.at(-1).value.wrong
}

test.for([
  [[200], '/sorry', '200 with a redirect to /sorry, but 200 on the healthy cluster'],
  [
    [200],
    'http://status.invalid/down',
    '302 with a redirect to http://status.invalid/down, but 200 on the healthy cluster',
  ],
  [['http://login.invalid/ui'], 'http://sorry.invalid/ui', expect.stringMatching(/^302 .* http:..sorry.invalid/)],
  [['http://node-a.invalid/ui'], 'http://sorry.invalid/ui', expect.stringMatching(/^302 .* http:..sorry.invalid/)],
  [[200], 204, '204, but 200 on the healthy cluster'],
  [
    ['/login', '/login'],
    '/sorry',
    '200 with a redirect to /sorry, but 200 with a redirect to /login on the healthy cluster',
  ],
  [['/s/1', '/s/2'], '/error/3', expect.stringMatching(/^200 with a redirect to \/error\/3, but /)],
  [['/starting', ...Array(10).fill(200)], '/starting', expect.stringMatching(/but 200 on the healthy cluster$/)],
])('after %j, %j is an outage', async ([healthy, later, wrong]) => {
  expect(await wrongAfter(healthy, later)).toEqual(wrong)
})

test.for([
  [[200], 200],
  [['/login?next=1'], '/login;jsessionid=7?next=2'],
  [['/s/1', '/s/2'], '/s/3'],
  [[200, '/standby'], '/standby'],
  [['http://node-a.invalid/ui'], 'http://node-b.invalid/ui'],
])('after %j, %j is service', async ([healthy, later]) => {
  expect(await wrongAfter(healthy, later)).toBeUndefined()
})

test('`acceptStatus` allows a new status, but not a known redirect to another page', async () => {
  expect(await wrongAfter([200], '/read-only', [302])).toBeUndefined()
  expect(await wrongAfter(['/login'], '/sorry', [302])).toMatch(/^302 with a redirect to http:.*\/sorry, but 302/)
})
