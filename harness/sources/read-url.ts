// Requests the URL of a source as an endpoint's probe would, and returns the body.
import { responseAt } from '../probes/http.ts'
import { type PodTarget, type Target, dataNodesOf } from '../target/target.ts'
import { loginWords } from '../text/word-lists.ts'
import type { Source, NamedCheck } from './keys.ts'
import { failedBy, readLimitS, type Output } from './output.ts'
import { requestAt } from './encoding/request.ts'
import { serverNameAt, type Place } from './placeholders.ts'
import { httpAt } from '../probes/written-request.ts'
import { jumpHostOf } from '../probes/endpoint-route.ts'
import { hostAndPortOf } from '../endpoints/addresses.ts'
import { htmlLayout } from '../access/http/html-layout.ts'
import { hasMarkup, htmlText, isHtml } from '../access/http/html-text.ts'
import { metaVersionsIn } from '../access/http/meta-versions.ts'
import { withTrustAdvice } from '../access/http/trust.ts'

export async function readUrl(
  source: Source,
  place: Place,
  { nodes, trustedCertificates: pinned }: Pick<Target, 'nodes' | 'trustedCertificates'>,
  limitS = readLimitS,
  pods?: PodTarget,
  isAction = false,
): Promise<Output> {
  const { url = '', acceptStatus = [], serverName, expect: _, ...request } = source
  const written = {
    ...request,
    ...requestAt(source, place, isAction),
    serves: acceptStatus,
    pinned,
    ...(serverName && { serverName: serverNameAt(serverName, place) }),
  }
  const address = new URL(written.url)
  const via = pods ?? jumpHostOf(written, place.node ? [place.node] : dataNodesOf(nodes))
  const response = await responseAt({ ...hostAndPortOf(address), via }, httpAt(url, address, written), limitS * 1000)
  if ('error' in response)
    return {
      text: '',
      failure: `gave no answer (${withTrustAdvice(response.error, hostAndPortOf(address))})`,
      timedOut: response.error === 'timeout',
      ...failedBy(response.error),
    }
  const { status, body, headers } = response
  const isGood = (status >= 200 && status < 300) || acceptStatus.includes(status)
  const isLogin = body.match(/<input\b[^<>]*\btype=["']?password/gi)?.length === 1 && loginWords.test(body)
  const isPage = isHtml(body, headers['content-type'])
  const shown = isPage && !wantsMarkup(source) ? htmlText(body) : { text: body }
  return {
    ...shown,
    ...(shown.text !== body && { versions: metaVersionsIn(body) }),
    status,
    ...(isPage && { layout: htmlLayout(body, address.href), markup: body }),
    ...(/;\s*rel="?(?:[\w ]* )?next\b/i.test(String(headers.link)) && { hasNextPage: true }),
    ...(isLogin && { loginPage: shown.text }),
    ...(isGood ? {} : { failure: `answered ${status}`, ...failedBy(`http ${status}`) }),
  }
}

/** Whether a condition of the source is written for the HTML code, and not for the text that it displays. */
export function wantsMarkup({ expect, absent, extract, only, ignore, primary }: NamedCheck): boolean {
  return [expect, absent, extract, only, ignore, primary].flat().some(written => hasMarkup(written ?? ''))
}
