// Reads and steps work on the statistics page of Debian's HAProxy.
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { KeptBrowser } from '../../harness/access/browser/browser.ts'
import { readableOf } from '../../harness/access/http/html-layout.ts'
import { select } from '../../harness/values/select.ts'
import { judged, verdictOf } from '../harness/sources/page/judged.ts'
import { startHaproxy, type Server } from './debian-servers.ts'

const browser = new KeptBrowser()
let haproxy: Server

/** The states in HAProxy's own words, such as `web/web-2 DOWN`. */
async function states(): Promise<string[]> {
  const csv = await (await fetch(`${haproxy.url};csv`)).text()
  const rows = csv.split('\n').map(line => line.split(','))
  return rows.filter(([, name]) => name?.startsWith('web-')).map(row => `${row[0]}/${row[1]} ${row[17]}`)
}

beforeAll(async () => {
  haproxy = await startHaproxy()
  const checked = ['web/web-1 UP', 'web/web-2 DOWN', 'api/web-2 UP']
  await vi.waitFor(async () => expect(await states()).toEqual(checked), { timeout: 120_000, interval: 250 })
})
afterAll(() => Promise.all([browser.close(), haproxy[Symbol.asyncDispose]()]))

const status = (table: string, row: string): object => ({ cell: { table, row, column: 'Status' } })
const isUp = { extract: String.raw`(\S+)$`, equals: 'UP' }

test.each<[object, string]>([
  [{ ...status('web', 'web-1'), ...isUp }, 'yes'],
  [{ ...status('api', 'web-2'), ...isUp }, 'yes'],
  [{ ...status('web', 'web-2'), ...isUp }, 'no: showed Server Status of web-2: DOWN, expected UP'],
  [{ ...status('web', 'web-1'), attribute: 'colour', equals: 'green' }, 'yes'],
  [
    { ...status('web', 'web-2'), attribute: 'colour', equals: 'green' },
    'no: showed colour of Server Status of web-2: red, expected green',
  ],
  [{ ...status('web', 'web-2'), attribute: 'class', equals: 'active_down' }, 'yes'],
  [
    { cell: { table: 'web', row: 'Backend', column: 'Act' }, number: '>= 2' },
    'no: showed Server Act of Backend: 1, expected >= 2',
  ],
  [{ cell: { table: 'web', row: 'web-1', column: 'Sessions Cur' }, equals: '0' }, 'yes'],
  [{ cell: { table: 'web', row: 'web-1', column: 'Cur' }, equals: '0' }, 'unknown: showed several columns "Cur"'],
  [{ field: 'maxpipes', equals: '0' }, 'yes'],
])('%j', async (keys, verdict) => {
  expect(verdictOf(await judged(browser, haproxy.url, keys))).toContain(verdict)
})

test('without a browser, a cell is read without its tooltip', async () => {
  const body = await (await fetch(haproxy.url)).text()
  const cell = { table: 'web', row: 'web-2', column: 'Chk' }
  expect(select({ cell }, readableOf({ body, headers: {} })).values).toMatchObject([{ text: '1', doubt: undefined }])
})

test('a server is put into maintenance', async () => {
  const steps = [
    { tick: 'web-1' },
    { fill: 'Choose the action to perform on the checked servers', with: 'Set state to MAINT' },
    { click: 'Apply' },
  ]
  const keys = { steps, ...status('web', 'web-1'), ...isUp, equals: 'MAINT' }
  expect(verdictOf(await judged(browser, `${haproxy.url}?scope=web`, keys, { isAction: true }))).toBe('yes')
  expect(await states()).toEqual(['web/web-1 MAINT', 'web/web-2 DOWN', 'api/web-2 UP'])
})
