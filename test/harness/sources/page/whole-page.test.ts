// A page is judged with the rows that come late or out of view, and with its reaction to an action.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Access } from '../../../../harness/access.ts'
import { findBrowser, KeptBrowser } from '../../../../harness/access/browser/browser.ts'
import type { SourceResult } from '../../../../harness/source-result.ts'
import { judge } from '../../../../harness/sources/judge.ts'
import type { Source } from '../../../../harness/sources/keys.ts'
import { PageSession } from '../../../../harness/sources/page/read-page.ts'
import { trials } from '../../../../harness/systems/generic/inspections/setup.ts'
import type { GenericTarget } from '../../../../harness/systems/generic/target.ts'
import { MemoryCluster } from '../../../memory-cluster.ts'
import { untilEnd } from '../../../until-end.ts'
import { trioWith } from '../../systems/generic/trio.ts'

describe.skipIf(!findBrowser())('with a browser', () => {
  const browser = new KeptBrowser()
  const endpoints = 'endpoints: { web: "http://127.0.0.1/" }'
  const marks: string[] = []
  const server = createServer(({ url = '' }, response) => {
    const [, kind, rest = ''] = url.split('/')
    if (kind === 'mark') marks.push(rest)
    response
      .writeHead(kind === 'status' ? Number(rest) : 200, { 'content-type': 'text/html' })
      .end(decodeURIComponent(rest))
  })
  beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'))
  afterAll(async () => {
    await browser.close()
    server.close()
  })

  const urlOf = (html: string): string =>
    `http://127.0.0.1:${(server.address() as AddressInfo).port}/show/${encodeURIComponent(html)}`

  async function read(html: string, source: Source, isAction = false): Promise<SourceResult> {
    const url = urlOf(html)
    const session = new PageSession(source, browser, { url, folder: '.' })
    const output = await session.read({}, untilEnd(), { source, url, isAction })
    return judge(source, output, { place: {}, target: trioWith(endpoints), isAction })
  }

  test('a page that opens a stream gets time for its data', async () => {
    const late = `setTimeout(() => document.body.append(' Critical'), 1500)`
    const results = await Promise.all(
      ['WebSocket', 'EventSource'].map(kind => read(`Alarms<script>new ${kind}('/feed'); ${late}</script>`, {})),
    )
    expect(results.map(({ output }) => output.text)).toEqual(['Alarms Critical', 'Alarms Critical'])
  })

  const list = (rows: number): string => `Pool<div id=view style=height:60px;overflow:auto></div>End<script>
    (view.onscroll = (_, at = Math.floor(view.scrollTop / 30)) => view.innerHTML =
      '<div style=box-sizing:border-box;line-height:30px;height:${rows * 30}px;padding-top:' + at * 30 + 'px>' +
      'web-' + at + '<br>web-' + (at + 1))()</script>`

  test('a list that draws only the rows in view is read whole, and in order', async () => {
    const { answer, output } = await read(list(5), { absent: ['Down'] })
    expect([answer, output.text]).toEqual([true, 'Pool\nweb-0\nweb-1\nweb-2\nweb-3\nweb-4\nEnd'])
  })

  test('a list that is too long for that proves no absence', async () => {
    expect(await read(list(5000), { only: '^web', absent: ['Down'], timeout: '3s' })).toMatchObject({
      answer: null,
      problem: 'has a list that is too long to scroll through: filter it, or set `timeout`',
    })
  })

  test.each([
    [403, null, 'lacks data, because /status/403 answered 403'],
    [404, true, undefined],
  ])('if a request for data gets %i, the answer is %s', async (status, ...result) => {
    const html = `Alarms<script>fetch('/status/${status}').then(one => one.text())</script>`
    const { answer, problem } = await read(html, { expect: ['Alarms'], absent: ['Critical'] })
    expect([answer, problem]).toEqual(result)
  })

  test.each<[string, Source, string | undefined]>([
    ['Could not save', { expect: ['Mirroring'] }, 'Could not save'],
    ['Saved, but mail failed', { expect: ['Saved'] }, undefined],
    ['Mail failed', { ignore: ['^Mail'] }, undefined],
  ])('whether the message "%s" refuses an action with %j', async (said, keys, refusal) => {
    const html = `<p role=alert>Peer failed<p><label><input type=checkbox onclick="toast.append('${said}')">Mirroring</label><p id=toast>`
    const { answer, output } = await read(html, { steps: [{ tick: 'Mirroring' }], ...keys }, true)
    expect([answer, output.refusal]).toEqual([true, refusal])
  })

  test('pages take turns in `target check`', async () => {
    const check = (name: string): object => {
      const mark = `fetch('/mark/${name}').then(one => one.text())`
      return {
        page: urlOf(`<script>${mark}</script><button onclick="${mark}">Go</button>`),
        steps: [{ click: 'Go' }],
        expect: 'Go',
      }
    }
    const target = trioWith(endpoints, `checks: ${JSON.stringify({ a: check('a'), b: check('b') })}`)
    const access = new MemoryCluster({ target }) as Access as Access<GenericTarget>
    await Promise.all(trials(target).map(trial => trial.see(access, untilEnd())))
    expect(marks).toEqual(['a', 'a', 'b', 'b'])
  })
})
