// What SSM guarantees of its accounts and logins, beyond that no account is lost.
import type { Check, ScenarioView } from '../../../check.ts'
import { contentIsIntact } from '../../../checks/data/content-is-intact.ts'
import { failedWritesWorkWhenRepeated } from '../../../checks/availability/failed-writes-work-when-repeated.ts'
import { loginWorksOrEnds } from '../../../checks/availability/login-survives-or-ends.ts'
import { lacks, nodesOf } from '../../../checks/analysis/evidence.ts'
import { attemptsOf, operationsOf } from '../../../checks/analysis/ledger.ts'
import type { Tolerance } from '../../../tolerance.ts'
import { accounts } from '../workload/writes.ts'

const unlistedAccount: Tolerance = {
  name: 'unlisted-account',
  allows: 'an account whose description is not compared, because it exists but is not on the page that REST lists',
  reason: "The list's paging is not documented, and looking an account up by name returns no description.",
}

const content = contentIsIntact({ writes: accounts, readers, unlisted: unlistedAccount })

export const recordChecks: Check[] = [
  {
    ...content,
    unwatched: view =>
      isReal(view) && attemptsOf(view, accounts).length > 0 && !content.applies(view)
        ? 'before any fault, REST did not list a trial description as it was written'
        : undefined,
  },
  failedWritesWorkWhenRepeated(accounts),
  { ...loginWorksOrEnds, needs: ['workload'] },
]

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
