// Pages are reached by the names of their menus, whether these open under the mouse or at a click.
import { afterAll, beforeAll, expect, test } from 'vitest'
import { KeptBrowser } from '../../../../../harness/access/browser/browser.ts'
import { PageReader } from '../../../../../harness/access/browser/page-reader.ts'
import { choose } from '../../../../../harness/systems/expressway/access/menus.ts'
import { noBrowser } from '../../../../no-browser.ts'

const browser = new KeptBrowser()
let page
beforeAll(async () => {
  page = await (await browser.launched()).newPage({ viewport: { width: 1280, height: 900 } })
})
afterAll(() => browser.close())

const entry = (name, more = '') => `<li><a href="#${name}">${name}</a>${more && `<ul>${more}</ul>`}`
const calls = '<li><a href="#list">Calls</a>'
const menus = `<ul id=menu>
  ${entry('Status', entry('Overview') + entry('System', entry('Information')) + entry('Calls', calls))}
  ${entry('System', entry('Clustering') + entry('Time'))}</ul>
  <p>You are here: System > Time</p>`
const style = `#menu, #menu ul { list-style: none; margin: 0; padding: 0 } #menu > li { float: left } li { position: relative }
  a { display: block; padding: 8px 20px } #menu ul { display: none; position: absolute; background: white; z-index: 1 }
  #menu ul ul { left: 100%; top: 0 }`

test.skipIf(noBrowser).each([
  ['under the mouse', 'li:hover > ul { display: block !important }', ''],
  [
    'at a click',
    'li.open > ul { display: block !important }',
    `for (const li of document.querySelectorAll('li')) li.addEventListener('click', event => {
       event.stopPropagation(); for (const other of document.querySelectorAll('.open')) if (!other.contains(li)) other.className = ''
       li.className = 'open' })`,
  ],
])('menus that open %s, two of one name', async (_, opens, script) => {
  const reader = new PageReader(page, { within: '10s' })
  const go = async (...names) => {
    await page.goto('about:blank')
    await page.setContent(`<style>${style} ${opens}</style>${menus}<script>${script}</script>`)
    await choose(
      page,
      reader,
      names.map(name => new RegExp(name)),
      new AbortController().signal,
    )
    return new URL(page.url()).hash
  }
  expect(await go('System', 'Clustering')).toBe('#Clustering')
  expect(await go('Status', 'Overview')).toBe('#Overview')
  expect(await go('Status', 'System', 'Information')).toBe('#Information')
  expect(await go('Status', 'Calls', 'Calls')).toBe('#list')
})
