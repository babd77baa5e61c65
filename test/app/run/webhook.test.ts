// The webhook hears of each run's start and end and of a failed heal. Its failures change nothing and hide its URL.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import { expect, onTestFinished, test, vi } from 'vitest'
import { ExitError } from '../../../app/exit.ts'
import { announced } from '../../../app/run/announcement.ts'
import { glossary } from '../../../app/run/glossary.ts'
import { Webhook, webhookLimitMs } from '../../../app/run/webhook.ts'
import { isAlive } from '../../../harness/host/process-identity.ts'
import { openRun } from '../../../reports/verdict/open-run.ts'
import { doomed } from '../../doomed.ts'
import { memoryTarget as target } from '../../memory-cluster.ts'
import { recordRun } from '../../reports/verdict/runs.ts'
import { limitThatPasses, until } from '../../until-end.ts'

const planned = { target, scenarios: ['ssm/cut'] }

test('a run with a rerun has one start, before its first part, and one end', async () => {
  const { posts, webhook, said } = await listening(204)
  const { run } = openRun(recordRun(), glossary())
  await announced(webhook, planned, async starting => {
    await starting({ target, runDir: '/runs/1' })
    expect(posts).toHaveLength(1)
    await starting({ target, runDir: '/runs/1/retakes/1' })
    return run
  })
  const common = { path: '/hook/s3cret?key=1', authorization: 'Basic bWU6cEBzcw==', target: 'memory', run: '/runs/1' }
  expect(posts).toEqual([
    { ...common, event: 'run.started', text: 'Haywire on memory: the run started', scenarios: [{ id: 'ssm/cut' }] },
    {
      ...common,
      event: 'run.ended',
      text: 'Haywire on memory: PASSED: 2 checks passed (no data loss)',
      verdict: 'pass',
      exitCode: 0,
      scenarios: [{ id: 'ssm/cut', verdict: 'pass' }],
    },
  ])
  expect(said).toEqual([])
})

test('a run that throws still ends, without secrets or mentions in its text', async () => {
  const { posts, webhook, url } = await listening(200)
  const error = new ExitError(3, `<!channel> cannot reach ${url}`)
  await expect(announced(webhook, planned, () => Promise.reject(error))).rejects.toBe(error)
  expect(posts).toMatchObject([
    {
      event: 'run.ended',
      verdict: 'error',
      exitCode: 3,
      text: 'Haywire on memory: &lt;!channel&gt; cannot reach [redacted]',
    },
  ])
})

test.each([500, 307])('status %i is reported, and nothing is sent again', async status => {
  const { posts, webhook, said } = await listening(status)
  await webhook.healFailed({ target }, 'a is off')
  expect(posts).toHaveLength(1)
  expect(said).toEqual([`the webhook did not get heal.failed: it answered with status ${status}`])
})

test('a webhook that never answers is given up', async () => {
  const { posts, webhook, said } = await listening('never')
  const limit = limitThatPasses(webhookLimitMs)
  const posted = webhook.started({ target }, [])
  await until(() => posts.length === 1)
  limit.now()
  await posted
  expect(said).toEqual(['the webhook did not get run.started: no answer within 5 s'])
})

test.each([
  ['', []],
  ['hooks/s3cret', ['the webhook did not get run.started: HAYWIRE_WEBHOOK is not an http:// or https:// URL']],
])('HAYWIRE_WEBHOOK=%j posts nothing', async (value, expected) => {
  const { webhook, said } = webhookAt(value)
  await webhook.started({ target }, [])
  expect(said).toEqual(expected)
})

test('after kill -9, the guardian heals and exits without waiting for the webhook, which gets the end', async () => {
  const { posts } = await listening('never')
  const run = await doomed()
  run.harness.kill('SIGKILL')
  await until(() => posts.length === 1)
  expect([run.power(), isAlive(run.guardian)]).toEqual(['on', false])
  expect(posts).toMatchObject([{ event: 'run.ended', run: run.folder, verdict: 'interrupted' }])
})

test('if the guardian cannot heal, the webhook is told what is left', async () => {
  const { posts } = await listening(200)
  const run = await doomed({ on: 'false' })
  run.harness.kill('SIGKILL')
  await until(() => posts.length === 2)
  expect(posts).toMatchObject([
    { event: 'heal.failed', text: expect.stringContaining('power off primary-node is not healed') as string },
    { event: 'run.ended', verdict: 'unhealed' },
  ])
})

async function listening(
  status: number | 'never',
): Promise<{ posts: object[]; url: string; webhook: Webhook; said: string[] }> {
  const posts: object[] = []
  const server = createServer((request, response) => {
    void json(request).then(body => {
      const { time: _, ...fields } = body as { time: string }
      posts.push({ path: request.url, authorization: request.headers.authorization, ...fields })
      if (status !== 'never') response.writeHead(status, { location: '/elsewhere' }).end()
    })
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  const url = `http://me:p%40ss@127.0.0.1:${(server.address() as AddressInfo).port}/hook/s3cret?key=1`
  return { posts, url, ...webhookAt(` "${url}"\r\n`) }
}

function webhookAt(value: string): { webhook: Webhook; said: string[] } {
  vi.stubEnv('HAYWIRE_WEBHOOK', value)
  onTestFinished(() => void vi.unstubAllEnvs())
  const said: string[] = []
  return { webhook: new Webhook(text => void said.push(text)), said }
}
