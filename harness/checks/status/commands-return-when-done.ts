// A console command has finished its work when it returns, so that an administrator can run the next one.
import type { Check, ScenarioView } from '../../check.ts'
import { commandOperation } from '../../history/console-commands.ts'
import { sayMs } from '../../time/duration.ts'
import type { ProbeReading } from '../analysis/evidence.ts'
import { conclude, finding, violation } from '../analysis/findings.ts'
import { operationsOf, type Operation } from '../analysis/ledger.ts'
import { clockSkew } from '../analysis/node-state.ts'
import { atTime, listed } from '../analysis/format.ts'

/** For each command: what should be true when it returns, and the samples that show whether it was. */
export type Done = Record<string, { says: string; looks(view: ScenarioView, node: string): ProbeReading<boolean>[] }>

export interface CommandFacts {
  statement: string
  done: Done
  /** the first sample must come this soon after the return; what a later one shows may have become true meanwhile */
  withinMs: number
}

export function commandsReturnWhenDone({ statement, done, withinMs }: CommandFacts): Check {
  const returned = (view: ScenarioView): (Operation & { command: string })[] =>
    operationsOf(view).flatMap(operation => {
      const { client, f, outcome, value } = operation
      const command = String(value)
      const ours = client === commandOperation.client && f === commandOperation.f
      return ours && outcome === 'ok' && Object.hasOwn(done, command) ? [{ ...operation, command }] : []
    })
  return {
    name: 'commands-return-when-done',
    title: 'Commands return when done',
    topic: 'console commands',
    statement,
    bounds: [],
    needs: ['recorder'],
    applies: view => returned(view).length > 0,
    judge(view) {
      const skewMs = clockSkew(view)
      const judged = returned(view).map(({ command, node = '', completed }) => {
        const { says, looks: samples } = done[command] as Done[string]
        const after = samples(view, node).filter(({ t, value }) => value !== undefined && t > completed + skewMs)
        return { command, node, completed, says, first: after[0], soon: after.find(({ value }) => value) }
      })
      const seen = judged.filter(({ first, completed }) => first && first.t <= completed + skewMs + withinMs)
      return conclude({
        broken: seen
          .filter(({ first }) => first?.value === false)
          .map(({ command, node, completed, says: expected, first, soon }) =>
            violation(
              `${command} to return only once ${expected}`,
              `on ${node} it returned ${atTime(completed)}, ` +
                `${soon ? `${sayMs(soon.t - completed)} too early` : 'but that never happened'}`,
              completed,
              first?.t ?? completed,
            ),
          ),
        missing: [
          ...(judged.length === 0 ? [finding('none of these commands was run')] : []),
          ...judged
            .filter(each => !seen.includes(each))
            .map(({ command, node, completed }) =>
              finding(
                `${node} was not sampled within ${sayMs(withinMs)} after ${command} returned ${atTime(completed)}`,
                completed,
              ),
            ),
        ],
        seen: () =>
          finding(
            'each command had finished its work when it returned: ' +
              `${listed(judged.map(({ command, node }) => `${command} on ${node}`))}`,
            ...judged.map(({ completed }) => completed),
          ),
      })
    },
  }
}
