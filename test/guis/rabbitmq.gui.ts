// Reads and steps work on the management GUI of Debian's RabbitMQ, which shows 100 queues on a page.
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { KeptBrowser } from '../../harness/access/browser/browser.ts'
import { judged, verdictOf } from '../harness/sources/page/judged.ts'
import { startRabbitmq, type Server } from './debian-servers.ts'

const browser = new KeptBrowser()
let rabbitmq: Server

beforeAll(async () => {
  rabbitmq = await startRabbitmq()
  const queues = Array.from({ length: 105 }, (_, index) => ({
    name: `q-${100 + index}`,
    vhost: '/',
    durable: true,
    auto_delete: false,
    arguments: {},
  }))
  const { status } = await fetch(`${rabbitmq.url}api/definitions`, {
    method: 'POST',
    headers: { authorization: `Basic ${btoa('guest:guest')}`, 'content-type': 'application/json' },
    body: JSON.stringify({ queues }),
  })
  expect(status).toBe(204)
})
afterAll(async () => {
  await browser.close()
  await rabbitmq[Symbol.asyncDispose]()
  vi.unstubAllEnvs()
})

async function visit(route: string, keys: object, isAction = false): Promise<string> {
  vi.stubEnv('RABBITMQ_PASSWORD', 'guest')
  const loginSteps = [
    { fill: 'Username', with: 'guest' },
    { fill: 'Password', with: 'env:RABBITMQ_PASSWORD' },
    { click: 'Login' },
  ]
  return verdictOf(await judged(browser, `${rabbitmq.url}#/${route}`, { loginSteps, ...keys }, { isAction }))
}

test.each<[string, object, string]>([
  ['', { cell: { table: 'Nodes', column: 'Name' }, equals: 'rabbit@localhost', count: 1 }, 'yes'],
  [
    '',
    { cell: { table: 'Nodes', column: 'Name' }, count: 3 },
    'no: showed Name: rabbit@localhost (1 in all), expected 3 in all',
  ],
  ['', { cell: { row: 'rabbit@localhost', column: 'Memory' }, attribute: 'colour', equals: 'green' }, 'yes'],
  ['', { field: 'Consumers', number: '>= 1' }, 'no: showed Consumers: 0, expected >= 1'],
  ['nodes/rabbit%40localhost', { field: 'Type', equals: 'Disc' }, 'yes'],
])('#/%s with %j', async (route, keys, verdict) => {
  expect(await visit(route, keys)).toBe(verdict)
})

test('a transient queue that steps add is found on the second page', async () => {
  const allDurable = { cell: { column: 'Features' }, equals: 'D' }
  expect(await visit('queues', { ...allDurable, count: 105 })).toBe('yes')
  const steps = [
    { click: 'Add a new queue' },
    { fill: 'Name', with: 'scratch' },
    { fill: 'Durability', with: 'Transient' },
    { click: 'Add queue' },
    { waitFor: 'All queues (106)' },
  ]
  expect(await visit('queues', { steps }, true)).toBe('yes')
  expect(await visit('queues', allDurable)).toBe('no: showed Overview Features of scratch: Args, expected D')
})
