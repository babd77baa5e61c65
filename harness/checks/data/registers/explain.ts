// Describes an anomaly as one sentence, followed by the few operations that prove it.
import type { ScenarioView } from '../../../check.ts'
import { sinceFault } from '../../analysis/faults.ts'
import type { Finding } from '../../analysis/findings.ts'
import type { Anomaly } from './anomalies.ts'
import { placeOf } from './coverage.ts'
import { isWrite, type RegisterOperation } from './operations.ts'
import { saySeconds } from '../../../time/duration.ts'

const conclusions: Record<Anomaly['kind'], string> = {
  stale: 'although a newer value had been acknowledged',
  lost: 'after recovery, although a client had read a newer value',
  invented: 'which no client wrote',
  refused: 'although its write was refused',
  early: 'before any client wrote it',
  unordered: 'and no order of these operations explains that',
}

/** Explains the earliest anomaly and counts the others. Returns nothing if there is none. `notes` end the proof. */
export function explained(view: ScenarioView, expected: string, anomalies: Anomaly[], notes: string[] = []): Finding[] {
  const [first] = anomalies.toSorted((a, b) => a.last.invoked - b.last.invoked)
  if (!first) return []
  const proof = [...new Set(first.proof)].filter(step => step !== undefined).sort((a, b) => a.invoked - b.invoked)
  const read = isWrite(first.last) ? (proof.findLast(step => !isWrite(step)) ?? first.last) : first.last
  const others = new Set(anomalies.map(({ last }) => last).filter(last => last !== first.last))
  const places = [...new Set([...others].map(({ node }) => placeOf(node)))].sort().join(', ')
  const short =
    `register ${read.key} returned ${describeValue(read.value)} at ${placeOf(read.node)}, ${conclusions[first.kind]}` +
    (others.size > 0 ? ` (and ${others.size} more, at ${places})` : '')
  const lines = [...proof.map(describeOperation), ...notes]
  const why = [`expected ${expected}; ${short}, ${sinceFault(view, read.invoked)}:`, ...lines].join('\n  ')
  return [{ why, short, details: lines, at: proof.map(({ invoked }) => invoked) }]
}

/** Times have every digit, because the order of two operations may depend on a fraction of a millisecond. */
function describeOperation(operation: RegisterOperation): string {
  const { invoked, completed, outcome, node, value } = operation
  const seconds = (ms: number): string => saySeconds(ms, 4)
  const when = outcome === 'ok' ? `${seconds(invoked)} to ${seconds(completed)}` : `from ${seconds(invoked)}`
  const answer = { ok: 'acknowledged', fail: 'refused', info: 'no clear answer' }[outcome]
  return isWrite(operation)
    ? `${when}: set ${describeValue(value)} at ${placeOf(node)}, ${answer}`
    : `${when}: get at ${placeOf(node)} returned ${describeValue(value)}`
}

function describeValue(value: string | null): string {
  return value === null ? 'no value' : JSON.stringify(value)
}
