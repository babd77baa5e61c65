// Checks that all nodes show the same cluster configuration.
import { evidenceOf } from '../../../checks/analysis/evidence.ts'
import { viewOf, type ViewsFacts } from '../../../checks/status/consistent-status.ts'
import { finding } from '../../../checks/analysis/findings.ts'
import { atTime } from '../../../checks/analysis/format.ts'
import { consolesOf } from './readings.ts'
import { meantMs } from './views.ts'

export const oneConfiguration: ViewsFacts = {
  name: 'one-configuration',
  title: 'No configuration drift',
  statement: "The nodes' consoles never show different configurations for longer than the limit.",
  agreed: 'all nodes show the same configuration',
  applies: view => evidenceOf(view).samples.has('console'),
  questions: view => [
    {
      what: 'the configuration (by its digest)',
      views: consolesOf(view).map(({ node, readings }) =>
        viewOf(`the console of ${node}`, readings, meantMs.console, ({ configuration }) => configuration ?? null),
      ),
    },
  ],
  missing: view =>
    consolesOf(view).flatMap(({ node, readings }) => {
      const answers = readings.filter(({ value }) => value !== undefined)
      const shownAt = answers.findLastIndex(({ value }) => value?.configuration !== undefined)
      if (shownAt < 0) return finding(`the console of ${node} never showed its configuration`)
      const since = answers[shownAt + 1]?.t
      return since === undefined
        ? []
        : finding(`the console of ${node} stopped showing a readable configuration ${atTime(since)}`, since)
    }),
}
