// A write that failed during a fault, and left no record, succeeds when it is repeated on the recovered cluster.
import type { Check, ScenarioView } from '../../check.ts'
import type { Writes } from '../../presentation.ts'
import { repeats, worthRepeating } from '../../workload/repeats.ts'
import type { Tolerance } from '../../tolerance.ts'
import { sinceFault } from '../analysis/faults.ts'
import { conclude, finding, tooLate, violation, type Finding } from '../analysis/findings.ts'
import { ledgerOf, operationsOf, type Operation } from '../analysis/ledger.ts'
import { waitOf } from '../analysis/refusals.ts'
import { atTime } from '../analysis/format.ts'
import { always } from '../rules.ts'

const storedWithoutAnswer: Tolerance = {
  name: 'stored-without-answer',
  allows:
    'a retried write that is not acknowledged, if one of the two attempts had no clear answer and the record exists',
  reason: 'An attempt whose answer was lost may still take effect, and the product then refuses a duplicate.',
}

export function failedWritesWorkWhenRepeated(writes: Writes): Check {
  const { thing } = writes
  return {
    name: repeats.check,
    title: 'Retried writes succeed',
    topic: 'retried writes',
    judges: always,
    statement: 'A write that failed and stored nothing succeeds when it is retried on the recovered cluster.',
    bounds: [],
    needs: ['workload'],
    tolerances: [storedWithoutAnswer],
    applies: view => repeatsIn(view).length > 0,
    judge(view) {
      const attempts = operationsOf(view).filter(({ f }) => f === writes.create)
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
        else if (t === Infinity || (outcome !== 'ok' && repeat.relayFailed) || (mayBeStored && read && !stored))
          missing.push(finding(`the result of retrying ${String(value)} is unknown`, repeat.invoked))
        else {
          const found = violation(`every retried ${thing} to be stored`, describeRepeat(view, repeat, first), t)
          broken.push(repeat.error === 'timeout' ? tooLate(waitOf(repeat), found) : found)
        }
      }
      return conclude({
        broken,
        missing,
        tolerated: [unanswered && storedWithoutAnswer],
        seen: () =>
          repeated.length === 0
            ? finding(`none of ${attempts.length} writes failed without storing its ${thing}, so none was retried`)
            : finding(
                `${repeated.length} of the ${failed.length} failed writes were retried, and each retry succeeded`,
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
    const why = read?.error ?? 'no read was attempted'
    return canRead && read?.outcome !== 'ok' ? [finding(`the retried writes were not read back: ${why}`)] : []
  }
  const due = worthRepeating(
    failed.map(({ value, outcome }) => ({ name: String(value), refused: outcome === 'fail' })),
    reads.map(({ names }) => names),
  )
  const isUnknown = due.length > 0 || (failed.length > 0 && reads.length === 0 && unread.length > 0)
  return isUnknown ? [finding(`${failed.length} writes failed, and none was retried`)] : []
}

function describeRepeat(view: ScenarioView, repeat: Operation, first: Operation | undefined): string {
  const before = first
    ? ` failed ${atTime(first.invoked)} (${sinceFault(view, first.invoked)}), and its retry`
    : ': the retry'
  const result = {
    ok: 'was acknowledged, but is not stored',
    fail: `was refused: ${repeat.error}`,
    info: `failed again: ${repeat.error}`,
  }[repeat.outcome]
  return `${String(repeat.value)}${before} ${atTime(repeat.completed)} ${result}`
}
