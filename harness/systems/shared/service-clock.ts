// Reads a service's clock as an entry of a product's table.
import type { Endpoint } from '../../endpoints/endpoint.ts'
import { responseAt } from '../../probes/http.ts'
import type { ReadingResult } from '../contract/reading.ts'

export const dateHeader = { called: 'the clock in the HTTP Date header', source: 'RFC 9110, 6.6.1' }

const answerLimitMs = 20_000

/** Asks the first HTTP endpoint of that node, or without a node the first floating one. */
export function readDateHeader(endpoints: Endpoint[], node?: string): Promise<ReadingResult> {
  return readClock(async () => {
    const endpoint = endpoints.find(one => one.http && one.node === node)
    if (!endpoint?.http) throw new Error('there is no HTTP endpoint')
    const response = await responseAt(endpoint, endpoint.http, answerLimitMs)
    if ('error' in response) throw new Error(response.error)
    return response.headers.date
  })
}

/** `ask` returns the service's time in whole seconds, with its zone. */
export async function readClock(ask: () => Promise<string | undefined>): Promise<ReadingResult> {
  const asked = Date.now()
  const told = (await ask()) ?? ''
  const errorMs = (Date.now() - asked) / 2
  const aheadMs = Date.parse(told) + 500 - (asked + errorMs)
  if (Number.isNaN(aheadMs)) throw new Error(`expected a date and time; got ${JSON.stringify(told)}`)
  return { told, clock: { aheadMs, errorMs } }
}
