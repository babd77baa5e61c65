// Finds, from a scenario's dry run, the requirements that its next fault will test.
import type { DryRunEvent } from '../../harness/scenario/steps/dry-run.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import type { Target } from '../../harness/target/target.ts'
import { acceptanceRows } from '../catalogue/coverage.ts'
import { eventsOf } from '../catalogue/dry-run.ts'

/** An audience does not read more than this before a fault. */
const most = 5

export interface Outlook {
  /** Each call continues after the previous one, since the same fault may occur again. */
  after(next: { does: 'fault' | 'heal'; fault: { kind: string } }): string[]
}

export async function outlookOf(target: Target, scenario: Scenario): Promise<Outlook> {
  const coming = await eventsOf(target, scenario)
  const rows = new Map(acceptanceRows(scenario.system).map(row => [row.id, `${row.statement} (${row.source})`]))
  const isAct = ({ does }: DryRunEvent): boolean => does === 'fault' || does === 'heal'
  return {
    after({ does, fault }) {
      const act = coming.findIndex(one => one.does === does && one.fault.kind === fault.kind)
      if (act === -1) return []
      coming.splice(0, act + 1)
      // Faults that are injected together share their requirements.
      const first = coming.findIndex(one => one.does === 'expect')
      const next = coming.findIndex((one, index) => index > first && isAct(one))
      const expected = coming.slice(0, next === -1 ? undefined : next).filter(one => one.does === 'expect')
      const wanted = expected.flatMap(one => one.rows ?? []).flatMap(id => rows.get(id) ?? [])
      return [...new Set(wanted.length > 0 ? wanted : expected.map(({ title }) => title))].slice(0, most)
    },
  }
}
