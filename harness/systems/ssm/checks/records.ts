// Where the descriptions of SSM's accounts can be compared with what was written.
import type { ScenarioView } from '../../../check.ts'
import { lacks, nodesOf } from '../../../checks/analysis/evidence.ts'
import { attemptsOf, operationsOf } from '../../../checks/analysis/ledger.ts'
import type { Tolerance } from '../../../tolerance.ts'
import { accounts } from '../workload/writes.ts'
import type { SystemFacts } from '../../../checks/general.ts'

const unlistedAccount: Tolerance = {
  name: 'unlisted-account',
  allows: 'an account whose description is not compared, because it exists but is not on the page that REST lists',
  reason: "The list's paging is not documented, and looking an account up by name returns no description.",
}

export const descriptions: SystemFacts['contentIsIntact'] = {
  readers,
  unlisted: unlistedAccount,
  adapt: check => ({
    ...check,
    unwatched: view =>
      isReal(view) && attemptsOf(view, accounts).length > 0 && !check.applies(view)
        ? 'before any fault, REST did not list a trial description as it was written'
        : undefined,
  }),
}

/** A real database may store descriptions in any form, so databases count only if one has some of them verbatim. */
function readers(view: ScenarioView): string[] {
  if (lacks(view, 'sql')) return ['vip']
  const nodes = nodesOf(view)
  const written = new Set(attemptsOf(view, accounts).map(({ content }) => content))
  const keptAsWritten = operationsOf(view).some(
    ({ node = '', contents = [] }) => nodes.includes(node) && contents.some(([, text]) => written.has(text)),
  )
  return isReal(view) && !keptAsWritten ? ['vip'] : ['vip', ...nodes]
}

function isReal({ run }: ScenarioView): boolean {
  return run?.target?.twin === false
}
