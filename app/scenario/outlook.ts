// What the documents promise for what comes next in a scenario, from its rehearsal.
import type { DryRunEvent } from '../../harness/steps/dry-run.ts'
import type { Scenario } from '../../harness/scenario.ts'
import type { Target } from '../../harness/target.ts'
import { acceptanceRows } from '../catalogue/coverage.ts'
import { dryRun } from '../catalogue/dry-run.ts'

/** More than that nobody reads before a fault. */
const most = 5

export interface Outlook {
  /** Each call goes on from the one before: the same fault may come again. */
  after(next: { does: 'fault' | 'heal'; fault: { kind: string } }): string[]
}

export async function outlookOf(target: Target, scenario: Scenario): Promise<Outlook> {
  const coming: DryRunEvent[] = []
  await dryRun(target, scenario, event => coming.push(event))
  const rows = new Map(acceptanceRows(scenario.system).map(row => [row.id, `${row.statement} (${row.source})`]))
  const isAct = ({ does }: DryRunEvent): boolean => does === 'fault' || does === 'heal'
  return {
    after({ does, fault }) {
      const act = coming.findIndex(one => one.does === does && one.fault.kind === fault.kind)
      if (act === -1) return []
      coming.splice(0, act + 1)
      // Faults that are done together are followed by the same promises.
      const first = coming.findIndex(one => one.does === 'expect')
      const next = coming.findIndex((one, index) => index > first && isAct(one))
      const expected = coming.slice(0, next === -1 ? undefined : next).filter(one => one.does === 'expect')
      const wanted = expected.flatMap(one => one.rows ?? []).flatMap(id => rows.get(id) ?? [])
      return [...new Set(wanted.length > 0 ? wanted : expected.map(({ title }) => title))].slice(0, most)
    },
  }
}
