// Asserts which cluster alarms the peers have.
import { message } from '../../../message.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import { timeoutsFor } from '../limits.ts'
import { clusterAlarms } from '../peers.ts'
import { alarmsByXml } from '../access/api.ts'
import { type Nodes, type BySome, type Shown, bySurface, chosen } from './surfaces.ts'
import type { Parts } from './parts.ts'

/** The interfaces that show only a peer's own alarms, for `by`. The web UI also shows those of other peers. */
export const ownAlarms = ['console', 'XML']

export async function expectAlarms(
  parts: Parts,
  nodes: Nodes,
  alarms: string[],
  { besides = [], by, ...options }: ExpectOptions & BySome & { besides?: string[] },
): Promise<void> {
  const wanted = alarms.toSorted().join(' and ')
  const surfaces: Shown<string[]>['surfaces'] = {
    console: ['alarms-by-console', (node, signal) => parts.console.alarms(node, signal)],
    page: ['alarms-by-page', (node, signal) => parts.pagesOf(node.name).alarms(signal)],
    XML: ['alarms-by-xml', (node, signal) => alarmsByXml(node, parts.cluster.access, signal)],
  }
  await bySurface(parts.story, nodes, {
    title: node =>
      wanted === ''
        ? message('step.has-no-alarm-of-cluster', '{node} has no cluster alarm', { node })
        : message('step.has-alarms', '{node} has the alarms {alarms}', { node, alarms: wanted }),
    check: 'alarms-as-documented',
    expected: wanted || message('state.none', 'none'),
    within: timeoutsFor(parts.cluster.target).healthy,
    ...options,
    surfaces: chosen(surfaces, by),
    judge: seen => {
      // An expected alarm counts even if it is not a cluster alarm.
      const own = seen.filter(alarm => alarms.includes(alarm) || clusterAlarms([alarm]).length > 0)
      const counted = own.filter(alarm => alarms.includes(alarm) || !besides.includes(alarm))
      return {
        satisfied: counted.join(' and ') === wanted,
        observed: own.join(' and ') || message('state.none', 'none'),
      }
    },
  })
}
