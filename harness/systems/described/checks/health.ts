// A cluster is whole when each node finds nothing missing, one of them holds the service, and clients are answered. In the
// history only the first and the last are judged: nodes are asked one after the other, and the service may move in between.
import type { ConvergenceFacts } from '../../../checks/cluster-converges.ts'
import type { NodeWord } from '../on-nodes.ts'
import { endpoints } from './endpoints.ts'
import { wordProbe, wordsOf } from './readings.ts'

/** Nodes are asked every 2 s, and may take their time, in ms. */
const gapMs = { word: 20_000, door: 5000 }

export const health: ConvergenceFacts<NodeWord> = {
  statement: 'After each heal every node finds within the bound that nothing is missing, and clients are answered.',
  probe: wordProbe,
  limitMs: gapMs.word,
  wrong: missed,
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
          objections: surfaces.flatMap(({ name, readings }) =>
            readings.map(({ t, end, value }) => ({
              t,
              end,
              why: value?.ok ? undefined : `${name} got no good answer`,
            })),
          ),
        }
      }),
    }
  },
}

type Words = readonly (readonly [node: string, word: NodeWord | undefined])[]

/** Why the cluster is not whole by what all nodes have just said; undefined where it is. */
export function lacking(words: Words): string | undefined {
  const holding = words.flatMap(([node, word]) => (word?.holds ? [node] : []))
  return (
    missed(words) ??
    (holding.length === 1 || words.every(([, word]) => word?.holds === undefined)
      ? undefined
      : `${holding.length === 0 ? 'no node holds' : `${holding.join(' and ')} hold`} the service (\`isPrimary\`)`)
  )
}

/** Which node does not answer (undefined: it gave no word), or finds something missing. */
function missed(words: Words): string | undefined {
  for (const [node, word] of words) {
    if (!word || word.whole === null || word.holds === null) return `${node} gave no answer`
    if (word.whole === false) return `${node} finds something missing (\`healthCheck\`)`
  }
  return undefined
}
