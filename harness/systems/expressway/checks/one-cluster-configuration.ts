// Peers that look healthy have the same cluster configuration.
import type { Check } from '../../../check.ts'
import { finding } from '../../../checks/analysis/findings.ts'
import { viewOf, consistentStatus } from '../../../checks/status/consistent-status.ts'
import { complaintOf, gapMs, pagesOf } from './readings.ts'

export const oneClusterConfiguration: Check = {
  ...consistentStatus({
    name: 'one-cluster-configuration',
    title: 'No configuration drift',
    // A change on one peer takes a replication cycle to reach the others.
    bound: 'copyMs',
    changesAnyTime: true,
    statement:
      'While the web UI of every peer shows a healthy cluster, all have the same cluster configuration in XML.',
    agreed: 'all healthy peers had the same cluster configuration',
    applies: view => pagesOf(view).some(({ readings }) => readings.some(({ value }) => value?.cluster !== undefined)),
    questions: view => [
      {
        what: 'the digest of the cluster configuration',
        views: pagesOf(view).map(({ node, name, readings }) =>
          viewOf(`the XML of ${node}`, readings, gapMs, sample =>
            sample.database === true && !sample.unread && complaintOf(name, sample) === undefined
              ? (sample.cluster ?? null)
              : null,
          ),
        ),
      },
    ],
    missing: view =>
      pagesOf(view).flatMap(({ node, readings }) =>
        readings.some(({ value }) => value?.cluster !== undefined)
          ? []
          : [finding(`the XML of ${node} never showed its cluster configuration`)],
      ),
  }),
  topic: 'configuration drift',
  needs: ['clustering-page', 'alarms-by-page', 'cluster-by-xml'],
}
