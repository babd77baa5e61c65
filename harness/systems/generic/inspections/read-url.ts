// Requests the URL of a source as an endpoint's probe would, and returns the body.
import { responseAt } from '../../../probes/http.ts'
import type { PodTarget, TargetNode } from '../../../target/target.ts'
import { probedEndpointsOf } from '../probed-endpoints.ts'
import type { Source } from './keys.ts'
import { failedBy, readLimitS, type Output } from './output.ts'
import { filledIn, urlAt, type Place } from './placeholders.ts'
import { loginWords } from './empty-proof.ts'

export async function readUrl(
  source: Source,
  place: Place,
  nodes: TargetNode[],
  limitS = readLimitS,
  pods?: PodTarget,
): Promise<Output> {
  const { url = '', acceptStatus = [], serverName, expect: _, ...request } = source
  const written = {
    ...request,
    url: urlAt(url, place),
    ...(typeof request.body === 'string' && { body: filledIn(request.body, place) }),
    serves: acceptStatus,
    ...(serverName && { serverName: serverName.replace(/\bNODE\b/, place.node?.name ?? 'NODE') }),
  }
  const [endpoint] = probedEndpointsOf({ doors: { [url]: written }, nodes: place.node ? [place.node] : nodes })
  if (!endpoint?.http) throw new Error(`${url} is not an http or https URL`)
  const response = await responseAt({ ...endpoint, via: pods ?? endpoint.via }, endpoint.http, limitS * 1000)
  if ('error' in response)
    return {
      text: '',
      failure: `gave no answer (${response.error})`,
      timedOut: response.error === 'timeout',
      ...failedBy(response.error),
    }
  const { status, body } = response
  const isGood = (status >= 200 && status < 300) || acceptStatus.includes(status)
  const isLogin = body.match(/<input\b[^<>]*\btype=["']?password/gi)?.length === 1 && loginWords.test(body)
  return {
    text: body,
    ...(isLogin && { loginPage: body }),
    ...(isGood ? {} : { failure: `answered ${status}`, ...failedBy(`http ${status}`) }),
  }
}
