// Multiplies mutations by recordings, settings, phases and nodes, and draws from these cases with a seed.
import { hash } from 'node:crypto'
import { globSync } from 'node:fs'
import { basename, join } from 'node:path'
import { byTime, readHistory, type History } from '../../../harness/history/history.ts'
import { judged, seed } from '../recording.ts'
import { defects } from './defects.ts'
import { rightVerdicts, type Mutation } from './mutation.ts'
import { noise } from './noise.ts'
import { settings, type Setting } from './settings.ts'
import { stretchesOf } from './stretches.ts'

export interface Case {
  name: string
  expected: Mutation['expected']
  history: History
}

/** Each recording with each setting. */
export const baselines = globSync(join(import.meta.dirname, '../passing/generic/*.jsonl.gz'))
  .sort()
  .flatMap(path => {
    const recorded = readHistory(path)
    const stretches = stretchesOf(recorded)
    return Object.entries(settings).map(([setting, apply]) => ({
      name: `${basename(path, '.jsonl.gz')}, ${setting}`,
      setting: setting as Setting,
      history: apply(recorded, stretches),
      stretches,
    }))
  })

/** The shapes of each mutation, by its name. */
export const kinds = Map.groupBy([...defects, ...noise], ({ name }) => name)

/** The cases whose names match, in the seed's order. A case depends only on its name and the seed. */
export function* casesOf(mutations: Mutation[], pattern = /./): Generator<Case> {
  const drawn = mutations
    .flatMap(placesOf)
    .filter(({ name }) => pattern.test(name))
    .map(one => ({ ...one, rank: draw(`rank of ${one.name}`) }))
    .sort((a, b) => a.rank - b.rank)
  for (const { name, mutation, place } of drawn) {
    const history = mutation.mutate({ ...place, share: draw(name) })
    if (history) yield { name, expected: mutation.expected, history: history.toSorted(byTime) }
  }
}

/** Describes the case's verdict if it is wrong. */
export function mistakesIn({ name, expected, history }: Case): string[] {
  const { verdict, notPassed } = judged(history)
  if (rightVerdicts[expected].includes(verdict)) return []
  return [[`${name}: ${verdict}, expected that it ${expected}`, ...notPassed].join('\n    ')]
}

function placesOf(mutation: Mutation) {
  return baselines.flatMap(({ name, history, setting, stretches }) =>
    stretches.flatMap(stretch =>
      [...stretch.nodes.filter(({ isOff }) => !isOff), { node: undefined, part: 'clients' as const }]
        .filter(({ part }) => mutation.where[stretch.phase]?.includes(part))
        .map(({ node, part }) => ({
          name: [mutation.name, mutation.shape, `${stretch.phase} ${stretch.round}`, part, node, name]
            .filter(Boolean)
            .join(', '),
          mutation,
          place: { history, setting, stretch, node, part },
        })),
    ),
  )
}

/** From 0 to just below 1. */
function draw(name: string): number {
  return hash('sha1', `${seed} ${name}`, 'buffer').readUInt32BE() / 2 ** 32
}
