// A kept-alive connection that still hangs when a scenario ends is waited for: its outage is then measured to the end,
// and the next scenario does not inherit it.
import type { Endpoint } from '../../harness/endpoints/endpoint.ts'
import type { Facts } from '../../harness/history/facts.ts'
import { message } from '../../harness/message.ts'
import { answerMs } from '../../harness/probes/client.ts'
import { eventually } from '../../harness/time/eventually.ts'

/** Resolves at once if the last request on each was answered. A probe gives its connection up after its own timeout. */
export async function noKeptConnectionHangs(
  endpoints: Endpoint[],
  facts: Pick<Facts, 'lastLook' | 'lastAnswer'>,
  signal: AbortSignal,
): Promise<void> {
  const timeoutsMs = endpoints.flatMap(({ kept }) => kept?.timeoutMs ?? [])
  if (timeoutsMs.length === 0) return
  await eventually(
    'kept-alive connections are answered again',
    async () => {
      const hanging = endpoints
        .filter(
          ({ name, node = 'harness' }) =>
            facts.lastLook(`${name}-kept`, node) !== facts.lastAnswer(`${name}-kept`, node),
        )
        .map(({ name, node }) => (node === undefined ? name : `${name} of ${node}`))
      return {
        value: hanging,
        satisfied: hanging.length === 0,
        observed: message('reason.no-answer', 'no answer at {url}', { url: hanging.join(', ') }),
      }
    },
    { within: `${Math.max(...timeoutsMs) + answerMs}ms`, every: '500ms', signal },
  )
}
