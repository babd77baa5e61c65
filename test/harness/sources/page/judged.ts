// Reads a page with the keys that a user writes, and judges it.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { KeptBrowser } from '../../../../harness/access/browser/browser.ts'
import type { Output, Purpose, SourceResult } from '../../../../harness/source-result.ts'
import { judge } from '../../../../harness/sources/judge.ts'
import { namedCheck } from '../../../../harness/sources/keys.ts'
import { PageSession } from '../../../../harness/sources/page/read-page.ts'
import { trioWith } from '../../systems/generic/trio.ts'

/** A busy host must not run out of time for the further pages. */
const timeout = '150s'

export async function judged(
  browser: KeptBrowser,
  url: string,
  keys: object,
  purpose: Purpose = {},
): Promise<SourceResult> {
  const source = namedCheck.parse({ page: url, timeout, ...keys })
  const session = new PageSession(source, browser, { url, folder: '.' })
  try {
    const output = await session.read({}, new AbortController().signal, { source, url, ...purpose })
    return rejudged(output, keys, purpose)
  } finally {
    await session.close()
  }
}

/** Judges a page that has been read by other keys. */
export function rejudged(output: Output, keys: object, purpose: Purpose = {}): SourceResult {
  const target = trioWith('endpoints: { web: "http://127.0.0.1/" }')
  return judge(namedCheck.parse({ page: '/', ...keys }), output, { place: {}, target, ...purpose })
}

type SiteReader = (
  site: Record<string, string>,
  keys: object,
  purpose?: Purpose,
) => Promise<SourceResult & { asked: string[] }>

/** The reader serves a site's pages by their paths, reads the first, and returns the requests too. */
export function siteReader(browser: KeptBrowser): SiteReader {
  return async (site, keys, purpose) => {
    const asked: string[] = []
    await using server = createServer(({ url = '' }, response) => {
      if (url !== '/favicon.ico') asked.push(url)
      response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' }).end(site[url] ?? '')
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${Object.keys(site)[0]}`
    return { ...(await judged(browser, url, keys, purpose)), asked }
  }
}

/** The answer, with its reason if it is not yes. */
export function verdictOf({ answer, problem }: SourceResult): string {
  return answer ? 'yes' : `${answer === false ? 'no' : 'unknown'}: ${problem}`
}
