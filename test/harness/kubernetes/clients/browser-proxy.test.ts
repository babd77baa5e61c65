// Pages and URLs are loaded from the client pod.
import { expect, onTestFinished, test } from 'vitest'
import { findBrowser, KeptBrowser } from '../../../../harness/access/browser/browser.ts'
import { openAccess } from '../../../../harness/access/index.ts'
import type { Source } from '../../../../harness/sources/keys.ts'
import { Sources } from '../../../../harness/systems/generic/inspections/sources.ts'
import { localRelay, serve } from './local-relay.ts'

test.skipIf(!findBrowser())("a member's page and URL load by its name, or say why not", async ({ signal }) => {
  const { target, remove } = localRelay()
  const port = await serve(({ headers }, response) => response.setHeader('connection', 'close').end(headers.host))
  const browser = new KeptBrowser()
  onTestFinished(() => browser.close())
  const sources = new Sources(openAccess(target), browser)
  const read = (source: Source): Promise<unknown> => sources.read('step', source, { node: target.nodes[0] }, signal)
  const url = `http://NODE:${port}/`
  expect(await read({ url })).toEqual({ text: `db-0:${port}`, status: 200 })
  expect(await read({ page: url })).toMatchObject({ text: `db-0:${port}` })
  remove('db-0')
  await expect
    .poll(() => read({ page: url }), { timeout: 20_000 })
    .toMatchObject({ failure: 'did not load (unreachable)' })
})
