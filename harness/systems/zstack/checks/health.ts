// A ZStack cluster is whole when every node's console says that all run the HA services, that the VM runs once, and the
// API answers.
import type { ScenarioView } from '../../../check.ts'
import type { ConvergenceFacts } from '../../../checks/cluster-converges.ts'
import type { ZshaWord } from '../console.ts'
import { apiAnswersOf, consolesOf, gapMs } from './readings.ts'

export const health: ConvergenceFacts<ZshaWord> = {
  statement:
    'After each heal every node says within the bound that all nodes run the HA services and one the management VM, and the API answers.',
  probe: 'console',
  limitMs: gapMs.console,
  wrong: latest => {
    for (const [node, word] of latest) {
      const why = word ? lacking(word, latest.length) : 'did not answer'
      if (why) return `the console of ${node} ${why}`
    }
    return undefined
  },
  looks(view: ScenarioView) {
    const consoles = consolesOf(view)
    const api = apiAnswersOf(view)
    return {
      nodes: new Map(consoles.map(({ node, readings }) => [node, readings])),
      odd: [...consoles, ...api].flatMap(({ odd }) => odd),
      others: [
        {
          absent: 'there is no answer of the API',
          places: api.map(({ readings }) => readings),
          limitMs: gapMs['api-http'],
          objections: api.flatMap(({ from, readings }) =>
            readings.map(({ t, end, value }) => ({
              t,
              end,
              why: value?.ok ? undefined : `the API gave no good answer to ${from}`,
            })),
          ),
        },
      ],
    }
  },
}

/** What a whole cluster's console would not say; undefined where it is whole. */
export function lacking({ runsOn, services, alive }: ZshaWord, nodes: number): string | undefined {
  if (runsOn.length !== 1) return `said that the VM runs on ${runsOn.join(' and ') || 'no node'}`
  if (services.length !== nodes) return `said that ${services.length} of ${nodes} nodes run the HA services`
  return alive && alive.length !== nodes ? `said that ${alive.length} of ${nodes} are alive` : undefined
}
