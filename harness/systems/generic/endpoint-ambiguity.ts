// Asks each HTTP and TCP endpoint once more before the first fault, to see whether its `expect` may hold on the wrong value.
import type { Access } from '../../access.ts'
import { readSource } from '../../source.ts'
import type { Source } from '../../target/keys/source.ts'
import type { TargetNode } from '../../target/target.ts'
import { isOnEachNode, nodesWith } from './endpoint.ts'
import type { GenericTarget } from './target.ts'
import { redactorFor } from '../../access/secrets.ts'
import type { Endpoint } from '../../endpoints/endpoint.ts'
import { answerMs, replied } from '../../probes/client.ts'
import { connectTo } from '../../probes/connect.ts'
import { request } from '../../probes/tcp-request.ts'
import { ambiguityIn } from '../../sources/ambiguity.ts'
import { withoutSecrets } from '../../text/secrets-in-text.ts'
import { probedEndpointsOf } from './probed-endpoints.ts'

/** An endpoint that does not answer is reported elsewhere. Of one on each node, only the primary's may answer. */
export async function endpointAmbiguities(access: Access<GenericTarget>, signal: AbortSignal): Promise<string[]> {
  const problems = httpEndpointsOf(access.target).map(async ({ called, source, nodes }) => {
    const reads = nodes.map(node => readSource(source, { access, node, called, signal }).catch(() => undefined))
    const ambiguous = (await Promise.all(reads)).find(read => read?.isAmbiguous)
    return ambiguous ? `\`${called}\` ${ambiguous.problem}` : []
  })
  const replies = probedEndpointsOf(access.target).flatMap(one => one.anyOf ?? one)
  const ofReplies = (await Promise.all(replies.map(ambiguityOfReply))).find(Boolean)
  const masked = ofReplies ? [withoutSecrets(redactorFor(access.target)(ofReplies))] : []
  return [...(await Promise.all(problems)).flat(), ...masked]
}

async function ambiguityOfReply(endpoint: Endpoint): Promise<string | undefined> {
  const { name, exchange } = endpoint
  if (exchange?.over !== 'tcp' || !exchange.expectsText) return undefined
  const socket = connectTo(endpoint)
  const parts: Buffer[] = []
  const answered = request(socket, exchange, answerMs)
  socket.on('data', (part: Buffer) => parts.push(part))
  const outcome = await answered
  socket.destroy()
  const source = { ...exchange.exact, expect: [Buffer.from(exchange.expectHex ?? '', 'hex').toString()] }
  const why = outcome === replied && ambiguityIn(source, { text: Buffer.concat(parts).toString() }, { place: {} })
  return why ? `the endpoint ${name} ${why}` : undefined
}

function httpEndpointsOf({
  doors,
  nodes,
}: GenericTarget): { called: string; source: Source; nodes: (TargetNode | undefined)[] }[] {
  return Object.entries(doors).flatMap(([name, endpoint]) => {
    if (!('url' in endpoint) || !endpoint.url.startsWith('http') || typeof endpoint.expect !== 'string') return []
    return {
      called: `endpoints.${name}`,
      source: { ...endpoint, expect: [endpoint.expect], acceptStatus: endpoint.serves },
      nodes: isOnEachNode(endpoint) ? nodesWith(endpoint, nodes) : [undefined],
    }
  })
}
