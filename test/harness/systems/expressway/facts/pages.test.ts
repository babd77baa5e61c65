// A page that loads in other words is unreadable and can be repaired. One that does not load is an error.
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { KeptBrowser } from '../../../../../harness/access/browser/browser.ts'
import { alarmsByXml, ApiRefused } from '../../../../../harness/systems/expressway/access/api.ts'
import { PeerPages } from '../../../../../harness/systems/expressway/access/pages.ts'
import { Unreadable } from '../../../../../harness/unreadable.ts'
import { noBrowser } from '../../../../no-browser.ts'
import { untilEnd } from '../../../../until-end.ts'
import { certificate, serve } from '../../../probes/misbehaving-server.ts'
import { targetWith } from './peer.ts'

const menus = `<a href="/">System</a> <a href="/">Status</a> <a href="/clustering">Clustering</a>
  <a href="/alarms">Alarms</a> <a href="/out">Log out</a>`

const clustering = (state: string, database: string): string => `<h1>Clustering</h1><table>
  <tr><th><label for=a>Peer 1 address</label><td>† <input id=a value=a.example> ✔ Certificate: Valid ✔ Clustering: This system
  <tr><th><label for=b>Peer 2 address</label><td>† <input id=b value=b.example> ✘ Clustering: ${state}
  <tr><th><label for=c>Peer 3 address</label><td>† <input id=c></table>
  <h2>Cluster database status</h2><table><tr><th>Cluster database status<td>${database}</table>`

/** A peer that serves these pages and documents, by path. A number is a status. */
async function peerWith(answers: Record<string, string | number>, readings = {}) {
  vi.stubEnv('HAYWIRE_TEST_PASSWORD', 'right')
  vi.stubEnv('HAYWIRE_TEST_CA', certificate)
  const web = await serve(({ url = '' }, response) => {
    const answer = answers[decodeURIComponent(url)] ?? ''
    if (url.startsWith('/getxml') && typeof answer === 'string') return response.end(answer)
    response.writeHead(typeof answer === 'number' ? answer : 200, { 'content-type': 'text/html; charset=utf-8' })
    return response.end(url === '/out' ? '<label>Password <input type=password></label>' : `${menus}${answer}`)
  })
  onTestFinished(() => web[Symbol.asyncDispose]())
  return Object.assign(targetWith({ readings }) as object, {
    name: 'lab',
    nodes: [{ name: 'a', addresses: { public: '127.0.0.1' } }],
    web: { port: web.port, username: 'admin', password: 'env:HAYWIRE_TEST_PASSWORD', ca: 'env:HAYWIRE_TEST_CA' },
  }) as never
}

describe.skipIf(noBrowser)('the web UI', { timeout: 120_000 }, () => {
  const browser = new KeptBrowser()
  afterAll(() => browser.close())

  async function pagesWith(...args: Parameters<typeof peerWith>): Promise<PeerPages> {
    const pages = new PeerPages(await peerWith(...args), 'a', browser, 2)
    onTestFinished(() => pages.close())
    return pages
  }

  test('an unknown state leaves the other facts readable', async () => {
    const pages = await pagesWith({ '/clustering': clustering('Gone', 'FAILED.') })
    const shown = await pages.clustering(untilEnd())
    expect([shown.database, shown.certificates]).toEqual(['Failed', { 'a.example': 'Valid' }])
    expect(() => shown.peers).toThrow('it shows "Gone", which is none of Active, Failed, Unknown, This system')
  })

  test('`readings` give it a meaning', async () => {
    const states = { extract: 'Clustering: (This system|\\w+)', means: { Failed: 'Gone' } }
    const pages = await pagesWith({ '/clustering': clustering('Gone', 'Active') }, { 'clustering-page.states': states })
    expect((await pages.clustering(untilEnd())).peers).toEqual({ 'a.example': 'This system', 'b.example': 'Failed' })
  })

  test('a page without a list of alarms is unreadable, until `means` has its words', async () => {
    const answers = { '/alarms': '<h1>Alarms</h1><p>All is well</p>' }
    await expect((await pagesWith(answers)).alarms(untilEnd())).rejects.toMatchObject({
      fact: 'alarms-by-page.ids',
      repair: { output: { lines: expect.arrayContaining(['All is well']) } },
    })
    const repaired = await pagesWith(answers, { 'alarms-by-page.ids': { means: { none: 'All is well' } } })
    expect(await repaired.alarms(untilEnd())).toEqual([])
  })

  test('an error page is not merely unreadable', async () => {
    const pages = await pagesWith({ '/alarms': 500 })
    await expect(pages.alarms(untilEnd())).rejects.toSatisfy(error => !(error instanceof Unreadable))
  })
})

describe('the XML API', () => {
  const alarmsOf = async (answers: Record<string, string | number>) =>
    alarmsByXml('a', { target: await peerWith(answers) } as never, untilEnd())

  test('a peer without Alarm is asked for its Warnings', async () => {
    const warning = '<Warning><ID>0f96695e-d954-4f6f-85c1-2ef1eae6f764</ID></Warning>'
    expect(
      await alarmsOf({
        '/getxml?location=/Status/Alarm': '<Status/>',
        '/getxml?location=/Status/Warnings': `<Status><Warnings>${warning}</Warnings></Status>`,
      }),
    ).toEqual(['20006'])
  })

  test('a refusal names the setting that is off by default', async () => {
    const refusal = await alarmsOf({ '/getxml?location=/Status/Alarm': 403 }).catch((error: unknown) => error)
    expect(refusal).toBeInstanceOf(ApiRefused)
    expect(String(refusal)).toContain('Since X15.2, API access is off by default')
  })
})
