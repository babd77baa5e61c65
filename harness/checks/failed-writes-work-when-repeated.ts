// A write that failed during a fault, and left no record, succeeds when it is repeated on the recovered cluster.
import type { Check, ScenarioView } from '../check.ts'
import type { Writes } from '../presentation.ts'
import { repeats, worthRepeating } from '../workload/repeats.ts'
import type { Tolerance } from '../tolerance.ts'
import { sinceFault } from './analysis/faults.ts'
import { conclude, finding, type Finding } from './analysis/findings.ts'
import { attemptsOf, ledgerOf, operationsOf, type Operation } from './analysis/ledger.ts'
import { atTime } from './analysis/say.ts'

const storedWithoutAnswer: Tolerance = {
  name: 'stored-without-answer',
  allows:
    'a repeated write that is not acknowledged, if one of the two attempts had no clear answer and the record exists',
  reason: 'An attempt whose answer was lost may still take effect, and the product then refuses a duplicate.',
}

export function failedWritesWorkWhenRepeated(writes: Writes): Check {
  const { thing } = writes
  return {
    name: repeats.check,
    title: 'Retried writes succeed',
    statement: 'A write that failed and left nothing succeeds when it is repeated on the recovered cluster.',
    bounds: [],
    needs: ['workload'],
    tolerances: [storedWithoutAnswer],
    applies: view => repeatsIn(view).length > 0,
    judge(view) {
      const attempts = attemptsOf(view, writes)
      const failed = attempts.filter(({ outcome }) => outcome !== 'ok')
      const repeated = repeatsIn(view)
      const read = operationsOf(view).findLast(({ f }) => f === repeats.read)
      const stored = read?.outcome === 'ok' && Array.isArray(read.value) ? read.value : undefined
      const broken: Finding[] = []
      const missing = missingEvidence(view, writes, failed)
      let unanswered = false
      for (const repeat of repeated) {
        const { value, outcome, completed: t } = repeat
        const first = failed.find(attempt => attempt.value === value)
        const isStored = stored?.includes(value)
        if (outcome === 'ok' && isStored !== false) continue
        const mayBeStored = outcome === 'info' || (outcome === 'fail' && first?.outcome === 'info')
        if (mayBeStored && isStored) unanswered = true
        else if (t === Infinity || (mayBeStored && read && !stored))
          missing.push(finding(`nobody knows what became of ${String(value)} when it was repeated`, repeat.invoked))
        else broken.push(finding(`expected the ${thing} ${sayRepeat(view, repeat, first)}`, t))
      }
      return conclude({
        broken,
        missing,
        tolerated: [unanswered && storedWithoutAnswer],
        seen: () =>
          repeated.length === 0
            ? finding(`none of ${attempts.length} writes failed without leaving its ${thing}, so none was repeated`)
            : finding(
                `${repeated.length} of the ${failed.length} failed writes were repeated, and each one worked`,
                ...repeated.map(({ completed }) => completed),
              ),
      })
    },
  }
}

function repeatsIn(view: ScenarioView): Operation[] {
  return operationsOf(view).filter(({ f }) => f === repeats.write)
}

function missingEvidence(view: ScenarioView, writes: Writes, failed: Operation[]): Finding[] {
  const { made, reads, unread } = ledgerOf(view, writes)
  if (made.size === 0) return [finding(`no ${writes.thing} was written`)]
  if (repeatsIn(view).length > 0) {
    const read = operationsOf(view).findLast(({ f }) => f === repeats.read)
    const canRead = reads.length + unread.length > 0
    const why = read?.error ?? 'nobody read them'
    return canRead && read?.outcome !== 'ok' ? [finding(`the repeated writes were not read back: ${why}`)] : []
  }
  const due = worthRepeating(
    failed.map(({ value, outcome }) => ({ name: String(value), refused: outcome === 'fail' })),
    reads.map(({ names }) => names),
  )
  const isUnknown = due.length > 0 || (failed.length > 0 && reads.length === 0 && unread.length > 0)
  return isUnknown ? [finding(`${failed.length} writes failed, and none was repeated`)] : []
}

function sayRepeat(view: ScenarioView, repeat: Operation, first: Operation | undefined): string {
  const before = first ? `, which failed ${atTime(first.invoked)} (${sinceFault(view, first.invoked)}),` : ''
  const result = {
    ok: 'was acknowledged, but is not stored',
    fail: `was refused: ${repeat.error}`,
    info: `failed again: ${repeat.error}`,
  }[repeat.outcome]
  return `${String(repeat.value)}${before} to be written when repeated; ${atTime(repeat.completed)} it ${result}`
}
