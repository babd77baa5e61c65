// A cluster is healthy if every health check passes, one node is primary, and clients are served. The number of
// primaries is not judged from the history, because a failover may happen between the samples of two nodes.
import type { ConvergenceFacts } from '../../../checks/cluster-converges.ts'
import { healthBy } from '../../../checks/analysis/health.ts'
import { defineHealth } from '../../../checks/analysis/phases.ts'
import { adviceOnPrimaries, holdsService, type NodeWord } from '../on-nodes.ts'
import { endpoints } from './endpoints.ts'
import { wordProbe, wordsOf } from './readings.ts'

/** The longest gap between samples, in ms. Nodes are asked every 2 s and may answer slowly. */
const gapMs = { word: 20_000, door: 5000 }

export const health: ConvergenceFacts<NodeWord> = {
  statement: 'After each heal, every health check passes and clients are served within the limit.',
  probe: wordProbe,
  limitMs: gapMs.word,
  wrong: missed,
  isPrimary: ({ holds }) => holds,
  looks: view => {
    const words = wordsOf(view)
    return {
      nodes: new Map(words.map(({ node, readings }) => [node, readings])),
      odd: words.flatMap(({ odd }) => odd),
      others: endpoints.doorsIn(view).map(endpoint => {
        const surfaces = endpoints.surfacesOf(view).filter(surface => surface.door === endpoint)
        return {
          absent: `there is no answer at ${endpoint.called}`,
          places: surfaces.map(({ readings }) => readings),
          limitMs: gapMs.door,
          servesClients: endpoint.node === undefined,
          objections: surfaces.flatMap(({ name, readings }) =>
            readings.map(({ t, end, value }) => ({
              t,
              end,
              source: name,
              why: value?.ok ? undefined : `${name} got no good answer`,
            })),
          ),
        }
      }),
    }
  },
}

defineHealth('described', view => healthBy(health, view))

type Words = readonly (readonly [node: string, word: NodeWord | undefined])[]

/** Why the cluster is unhealthy according to the nodes' latest answers; undefined if it is healthy. */
export function lacking(words: Words): string | undefined {
  const answers = words.flatMap(([, word]) => word ?? [])
  if (answers.some(({ activeActive }) => activeActive)) return missed(words)
  const services = Object.keys(answers.find(word => word.services)?.services ?? {})
  return (
    missed(words) ??
    (services.length > 0 ? services : [undefined]).map(service => notOnePrimary(words, service)).find(Boolean)
  )
}

function notOnePrimary(words: Words, service: string | undefined): string | undefined {
  const holding = words.flatMap(([node, word]) => (word && holdsService(word, service) ? [node] : []))
  if (holding.length === 1 || words.every(([, word]) => word?.holds === undefined)) return undefined
  const who = holding.length === 0 ? 'no node is' : `${holding.join(' and ')} are`
  return service === undefined
    ? `${who} primary (\`isPrimary\`)${adviceOnPrimaries(words)}`
    : `${who} primary of the service ${service} (\`services.${service}.isPrimary\`)`
}

/** Says if the node gave no answer, fails its health check, or should accept writes and does not. */
function missed(words: Words): string | undefined {
  for (const [node, word] of words) {
    if (!word || [word.whole, word.holds, ...Object.values(word.services ?? {})].includes(null))
      return `${node} gave no answer`
    if (word.whole === false) return `${node} fails its health check (\`healthCheck\`)`
    if (word.activeActive && word.holds === false) return `${node} accepts no writes (\`isPrimary\`)`
  }
  return undefined
}
