// A ZStack cluster is healthy if the API responds and every console reports HA services on all nodes and one VM.
import type { ScenarioView } from '../../../check.ts'
import type { ConvergenceFacts } from '../../../checks/recovery/cluster-converges.ts'
import { failedRequests, healthBy } from '../../../checks/analysis/health.ts'
import { defineHealth } from '../../../checks/analysis/phases.ts'
import type { ConsoleSample } from '../probes/console.ts'
import { apiAnswersOf, consolesOf, gapMs } from './readings.ts'

export const health: ConvergenceFacts<ConsoleSample> = {
  statement:
    'Within the limit after faults are healed, the API responds and every node reports HA services on all nodes and one management VM.',
  probe: 'console',
  limitMs: gapMs.console,
  wrongOn(node, word, nodes) {
    const why = word ? lacking(word, nodes) : 'did not answer'
    if (why) return `the console of ${node} ${why}`
    return [word?.without?.services, word?.without?.alive].includes('unreadable') ? null : undefined
  },
  isPrimary: ({ runsOn }, node) => runsOn.includes(node),
  looks(view: ScenarioView) {
    const consoles = consolesOf(view)
    const api = apiAnswersOf(view)
    return {
      nodes: new Map(consoles.map(({ node, readings }) => [node, readings])),
      odd: [...consoles, ...api].flatMap(({ odd }) => odd),
      others: [
        {
          absent: 'there is no sample of the API',
          places: api.map(({ readings }) => readings),
          limitMs: gapMs['api-http'],
          endpoint: 'shared',
          objections: api.flatMap(({ from, readings }) =>
            failedRequests(readings, `the API did not respond successfully to ${from}`),
          ),
        },
      ],
    }
  },
}

defineHealth('zstack', view => healthBy(health, view))

/** Says what is unhealthy in a console's status, as far as it was read. */
export function lacking({ runsOn, services, alive, without }: ConsoleSample, nodes: number): string | undefined {
  if (runsOn.length !== 1) return `said that the VM runs on ${runsOn.join(' and ') || 'no node'}`
  if (!without?.services && services.length !== nodes)
    return `said that ${services.length} of ${nodes} nodes run the HA services`
  return alive && alive.length !== nodes ? `said that ${alive.length} of ${nodes} nodes are alive` : undefined
}
