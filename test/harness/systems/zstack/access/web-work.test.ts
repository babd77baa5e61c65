// An administrator's actions on the simulator's page, with an API of our own behind it.
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { afterAll, describe, expect, test } from 'vitest'
import { KeptBrowser } from '../../../../../harness/access/browser/browser.ts'
import { ZstackGui } from '../../../../../harness/systems/zstack/access/gui.ts'
import { changeHosts, setHaSwitch } from '../../../../../harness/systems/zstack/access/web-work.ts'
import { noBrowser } from '../../../../no-browser.ts'
import { page as words } from '../../../../stand-ins/zstack/choices.ts'
import { untilEnd } from '../../../../until-end.ts'

const html = readFileSync(join(import.meta.dirname, '../../../../stand-ins/zstack/ui.html'), 'utf8')
const hosts = [1, 2].map(n => ({
  uuid: `h${n}`,
  name: `nfs-${n}`,
  managementIp: `10.0.0.${n}`,
  state: 'Enabled',
  status: 'Connected',
}))

describe.skipIf(noBrowser)('in the web UI', { timeout: 120_000 }, () => {
  const browser = new KeptBrowser()
  afterAll(() => browser.close())

  /** Returns the action's result or the name of its error, and the paths that the page has changed. */
  async function acted(action, { ok = words.ok, saves = true } = {}) {
    const changed = []
    let value = 'true'
    const page = html
      .replace('$WORDS', JSON.stringify({ ...words, ok }))
      .replace("'use strict'", "sessionStorage.session = 'open'")
    const answer = async request => {
      if (request.url === '/') return page
      if (request.method === 'PUT') changed.push(request.url.replace('/zstack/v1', ''))
      if (request.method === 'PUT' && saves) value = JSON.parse(await text(request)).updateGlobalConfig?.value
      const settings = [{ category: 'ha', name: 'enable', value }]
      return JSON.stringify({ inventories: request.url.includes('hosts') ? hosts : settings })
    }
    await using web = createServer((request, response) => void answer(request).then(body => response.end(body)))
    await once(web.listen(0, '127.0.0.1'), 'listening')
    const gui = new ZstackGui({ twin: true, managementVm: { ui: `http://127.0.0.1:${web.address().port}` } }, browser)
    const result = await action(gui).catch(({ name }) => name)
    await gui.close()
    return { result, changed }
  }

  const maintain = gui => changeHosts(gui, ['10.0.0.2'], 'maintain', untilEnd())
  const switchOff = gui => setHaSwitch(gui, false, untilEnd())

  test('a question is answered only with a known label', async () => {
    expect(await acted(maintain)).toEqual({ result: undefined, changed: ['/hosts/h2/actions'] })
    expect(await acted(maintain, { ok: '继续' })).toEqual({ result: 'Unreadable', changed: [] })
  })

  test('a switch that keeps its value has failed', async () => {
    const changed = ['/global-configurations/ha/enable/actions']
    expect(await acted(switchOff, { saves: false })).toEqual({ result: 'NoPage', changed })
    expect(await acted(switchOff)).toEqual({ result: 'false', changed })
  })
})
